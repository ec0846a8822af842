import { formatInteger, formatReal } from '../../../shell/bash/printf';
import { holding } from '../../../shell/memory';
import { AwkFatalError } from './files';
import { Input, toNumber, toText, type Value } from './value';

/** What `printf` and `sprintf` make of their arguments. */
export function formatValues(format: string, args: readonly Value[], numberFormat: string): string {
  let next = 0;
  let out = '';
  let at = 0;
  for (const match of format.matchAll(/%(?:(\d+)\$)?([-+ #0']*)(\*|\d+)?(?:\.(\*|\d*))?[hlLqjzt]*([a-zA-Z%])/g)) {
    out += format.slice(at, match.index);
    at = match.index + match[0].length;
    const [, position, flags = '', width, precision, conversion = ''] = match;
    if (conversion === '%') {
      out += '%';
      continue;
    }
    const take = (): Value => {
      if (next >= args.length) {
        const marker = ' '.repeat(at - 1);
        throw new AwkFatalError(
          `not enough arguments to satisfy format string\n\t\`${format}'\n\t${marker}^ ran out for this one`,
        );
      }
      return args[next++];
    };
    const size = (text: string | undefined): number | null =>
      text === undefined ? null : text === '*' ? Math.trunc(toNumber(take())) : Number(text || 0);
    let columnWidth = size(width);
    const digits = size(precision);
    const left = flags.includes('-') || (columnWidth !== null && columnWidth < 0);
    columnWidth = columnWidth === null ? null : Math.abs(columnWidth);
    holding(out.length + Math.max(columnWidth ?? 0, digits ?? 0));
    const value = position === undefined ? take() : args[Number(position) - 1];
    const directive = {
      flags: left && !flags.includes('-') ? `${flags}-` : flags,
      width: columnWidth,
      precision: digits,
      conversion,
    };
    out += convert(value, directive, numberFormat);
  }
  return out + format.slice(at);
}

interface Directive {
  readonly flags: string;
  readonly width: number | null;
  readonly precision: number | null;
  readonly conversion: string;
}

function convert(value: Value, directive: Directive, numberFormat: string): string {
  const { flags, width, precision, conversion } = directive;
  const pad = (text: string) => {
    const blanks = ' '.repeat(Math.max(0, (width ?? 0) - [...text].length));
    return flags.includes('-') ? text + blanks : blanks + text;
  };
  switch (conversion) {
    case 'd':
    case 'i':
    case 'o':
    case 'x':
    case 'X':
    case 'u': {
      const number = toNumber(value);
      if (!Number.isFinite(number)) return pad(toText(number));
      const whole = BigInt(Math.trunc(number));
      const base = conversion === 'o' ? 8 : /x/i.test(conversion) ? 16 : 10;
      const text = formatInteger(whole, base, directive, /[diu]/.test(conversion));
      return conversion === 'X' ? text.toUpperCase() : text;
    }
    case 'c': {
      const isNumber = typeof value === 'number' || (value instanceof Input && value.number !== null);
      const text = isNumber ? String.fromCodePoint(toNumber(value) & 0x1fffff) : toText(value);
      return pad([...text][0] ?? '');
    }
    case 's': {
      const text = toText(value, numberFormat);
      return pad(precision === null ? text : [...text].slice(0, precision).join(''));
    }
    case 'e':
    case 'E':
    case 'f':
    case 'F':
    case 'g':
    case 'G':
      return formatReal(toNumber(value), directive);
    default:
      return `%${flags}${width ?? ''}${conversion}`;
  }
}
