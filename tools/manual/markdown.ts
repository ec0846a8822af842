/** Helpers for writing generated pages. */

/** Every generated page has this line below its title. */
export const GENERATED = '*This page is generated from the code by `npm run generate`.*';

export const code = (text: string | number): string => `\`${text}\``;

export const codes = (texts: readonly (string | number)[]): string => texts.map(code).join(', ');

export function table(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(headings), `|${'---|'.repeat(headings.length)}`, ...rows.map(line)].join('\n');
}

export const page = (title: string, blocks: readonly string[]): string =>
  `${[`# ${title}`, GENERATED, ...blocks.filter((block) => block !== '')].join('\n\n')}\n`;
