/** Requests after which a manual page names the option that it is about to describe. */
const PARAGRAPH = /^\.(TP|TQ|HP|PP|P|LP|sp|RS|br)\b/;
const NAME = /(?<=^|[\s,|[(/])(--[A-Za-z][\w-]+|-[A-Za-z0-9?]|-[a-z][A-Za-z])(?![\w-])/g;

/** The text of a line without its font request. Alternating fonts (`.BR`) join their arguments without spaces. */
function textOf(line: string): string {
  const [, request = '', rest = line] = /^\.([BIR]{1,2}|IP|SS) +(.*)/.exec(line) ?? [];
  if (request === '') return line;
  const words = (rest.match(/"[^"]*"|(?:\\ |\S)+/g) ?? []).map((word) => word.replaceAll('"', ''));
  return request === 'IP' ? (words[0] ?? '') : words.join(request.length === 2 && request !== 'SS' ? '' : ' ');
}

/** The options that a page in man or mdoc notation describes: for each, its names. `page` has no font changes. */
export function optionHeadings(page: string): string[][] {
  const lines = page
    .replace(/\\f(\[\w*\]|\(..|\d)|\\[,/^|]|\\\*\(C[`']/g, '')
    .replace(/\\\((hy|mi)/g, '-')
    .split('\n');
  const headings = lines.flatMap((line, at) => {
    if (/^\.It (Xo )?Fl /.test(line)) return line.slice('.It '.length).replaceAll(', -', ', --').replaceAll('Fl ', '-');
    return /^\.(IP|SS) /.test(line) || PARAGRAPH.test(lines[at - 1] ?? '') ? textOf(line).replace(/\\[ ~]/g, ' ') : [];
  });
  const names = headings.map((heading) => (/^\s*\[?-/.test(heading) ? (heading.match(NAME) ?? []) : []));
  return [
    ...new Map(names.filter(({ length }) => length > 0).map((each) => [each.join(), [...new Set(each)]])).values(),
  ];
}
