import type { Option } from './options';

/** Formats an option's names and value for a usage text: `-n, --lines=N`. */
export function synopsisOf({ short = '', long = [], value = 'none', placeholder = 'VALUE' }: Option): string {
  const names = [...[...short].map((letter) => `-${letter}`), ...long.map((name) => `--${name}`)].join(', ');
  const equals = long.length > 0 ? '=' : '';
  if (value === 'optional') return `${names}[${equals}${placeholder}]`;
  return value === 'required' ? `${names}${equals || ' '}${placeholder}` : names;
}

/** Formats the option lines of a usage text, with the help in an aligned column. */
export function optionLines(options: readonly Option[]): string {
  const rows = options.map((option) => [`  ${synopsisOf(option)}`, option.help ?? ''] as const);
  const width = Math.max(...rows.map(([synopsis]) => synopsis.length)) + 2;
  return rows.map(([synopsis, help]) => `${`${synopsis.padEnd(width)}${help}`.trimEnd()}\n`).join('');
}
