import { addressOfDocument } from '../../analysis/documents/address.ts'
import { documents } from '../../analysis/documents/documents.ts'
import './documentLinks.css'

/** A link to the entry of each document. */
export function DocumentLinks() {
  return (
    <ul className="document-links">
      {documents.map(({ number, title }) => (
        <li key={number}>
          <a className="card" href={`#${addressOfDocument(number)}`}>
            <strong>{number}</strong> <small>{title}</small>
          </a>
        </li>
      ))}
    </ul>
  )
}
