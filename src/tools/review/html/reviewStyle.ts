// The style sheet of a review's document.

import { FONT_FAMILY } from '../../../drawing/image/font.ts'
import { type Palette, palettes } from '../../../drawing/svg/palette.ts'
import { FAILURE_IMAGE_WIDTH } from './failureImages.ts'

const colorsOf = (palette: Palette): string =>
  Object.entries(palette)
    .map(([name, color]) => `--${name}:${color}`)
    .join(';')

/** It is inside the element that the page replaces, so it ends with the document. */
export const STYLE = `
body{${colorsOf(palettes.light)};margin:0;background:var(--card);color:var(--ink)}
@media screen and (prefers-color-scheme:dark){body{${colorsOf(palettes.dark)}}}
main{max-width:1080px;margin:auto;padding:24px 16px;font:14px/1.45 ${FONT_FAMILY};overflow-wrap:break-word}
main[aria-busy]{cursor:progress;opacity:.6}
h1{font-size:24px;line-height:1.25;margin:0}
h2,h3{font-size:17px;margin:24px 0 6px;break-after:avoid}
h3{font-size:14px;margin-top:16px}
p,ul,pre{margin:6px 0}
p:has(+pre),pre{break-after:avoid}
ul{padding-left:20px}
li,tr,pre{break-inside:avoid}
a{color:var(--act)}
nav{display:flex;justify-content:space-between;margin-bottom:16px;font-weight:600}
ul+p{margin-top:14px}
code,pre{font:12px/1.5 ui-monospace,monospace}
pre{padding:6px 12px;background:var(--paper);white-space:pre-wrap}
section{overflow-x:auto}
table{width:100%;border-collapse:collapse;font-variant-numeric:tabular-nums}
th,td{padding:5px 12px 5px 0;border-bottom:1px solid var(--line);text-align:left;font-weight:400}
thead th,small{font-size:12px;color:var(--ink2)}
small{display:block;font-weight:400}
tbody tr{position:relative}
tbody th{min-width:140px}
td span{white-space:nowrap}
tbody a{text-decoration:none}
tbody a::after{content:"";position:absolute;inset:0}
tr:has(a:hover){background:var(--paper)}
.failed{color:var(--fail);font-weight:700}
.near{font-weight:700}
.bar{display:block;width:80px;height:10px;margin-bottom:2px}
.bar rect{fill:var(--config)}
.bar .failed{fill:var(--fail)}
.bar .earlier{fill:none;stroke:var(--ink2);stroke-dasharray:3 2}
.bar path{stroke:var(--card);stroke-width:3}
figure{max-width:${FAILURE_IMAGE_WIDTH}px;margin:24px 0 0;break-inside:avoid}
figcaption{color:var(--ink2)}
figcaption strong{margin-right:8px;font-size:15px;color:var(--ink)}
figure div{overflow-x:auto}
figure svg{display:block;width:100%}
figure p{margin:2px 0}
@media screen{figure svg{min-width:${FAILURE_IMAGE_WIDTH}px}}
@media screen and (min-width:1000px){td:has(span+span){white-space:nowrap}small{white-space:normal}}
@media print,(max-width:800px){.bar{width:64px;height:8px}}
@media screen and (max-width:700px){
h1{font-size:20px}
table,tbody{display:block}
thead,td:not([data-label]){display:none}
tbody tr{display:grid;grid-template-columns:repeat(3,1fr);gap:4px 8px;padding:8px 0;border-bottom:1px solid var(--line)}
th,td{padding:0;border:0}
tbody th,td:not(:has(span)){grid-column:1/-1}
tbody th{font-weight:600}
td::before{content:attr(data-label);display:block;font-size:12px;color:var(--ink2)}
}
@page{margin:14mm}
@media print{
:root{color-scheme:light}
main{padding:0;font-size:12px;line-height:1.3}
h1{font-size:20px}
h2{font-size:15px;margin-top:14px}
nav,.in-file{display:none}
section,figure div{overflow:visible;break-inside:avoid}
figure{margin-top:14px}
th,td{padding:2px 6px 2px 0}
tbody a{color:inherit}
td code{font-family:inherit}
}`
