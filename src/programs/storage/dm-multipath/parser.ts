/** The syntax of multipath.conf: a line has one keyword, and one value or brace. */
import { recover } from '../../../kernel/expected-errors';
import { LenientRegExp } from '../../../text/regex/bounded-regexp';
import { DEPRECATED, isKeywordOf, isSection, valueProblem } from './keywords';

export interface Section {
  /** With that of the section around it: `devices/device`. */
  readonly path: string;
  readonly lines: [keyword: string, value: string][];
}

export const valueIn = ({ lines }: Section, keyword: string): string | undefined =>
  lines.findLast(([name]) => name === keyword)?.[1];

/** A string that may lack its end, a comment, a brace or a word. */
const WORD = /"[^"]*"?|[#!].*|[{}]|[^\s"#!{}]+/g;

const isRepeatable = (keyword: string, within: string) =>
  within.startsWith('blacklist') || (within !== '' && isSection(keyword, within));

/** Reads one file. It reports most mistakes and goes on. */
export class Parser {
  readonly sections: Section[] = [];
  readonly problems: string[] = [];
  /** A blacklist has a bad pattern, which makes the whole configuration unusable. */
  hasFailed = false;
  readonly #open = [{ section: { path: '', lines: [] } as Section, seen: new Set<string>() }];
  #number = 0;

  constructor(
    readonly path: string,
    text: string,
    readonly acceptsStar: boolean,
  ) {
    for (const line of text.split('\n')) {
      this.#number++;
      this.#read(line);
      if (this.hasFailed) return;
    }
    if (this.#open.length > 1) this.problems.push(`missing '}' at end of ${path}`);

    const lacks = (kind: string, keyword: string) =>
      this.sections.some((section) => section.path === kind && valueIn(section, keyword) === undefined);
    if (lacks('multipaths/multipath', 'wwid')) this.problems.push('multipaths config section missing wwid');
    if (lacks('devices/device', 'vendor') || lacks('devices/device', 'product'))
      this.problems.push(`device config in ${path} missing vendor or product parameter`);
  }

  #complain(text: string): void {
    this.problems.push(`${text} on line ${this.#number} of ${this.path}`);
  }

  #reject(text: string): void {
    this.problems.push(`${this.path} line ${this.#number}, ${text}`);
  }

  /** Gives whether the line is worth reading. */
  #checkForm([keyword, value, extra]: readonly string[], opensSection: boolean): boolean {
    if (keyword === '{') this.#complain("invalid keyword '{'");
    else if (keyword !== '}' && !opensSection && value === undefined)
      this.#complain(`missing value for option '${keyword}'`);
    else {
      const surplus = keyword === '}' ? value : extra;
      if (opensSection && value !== '{') this.#complain("missing '{'");
      else if (value?.startsWith('"') && !/.+"$/.test(value)) this.#complain('missing closing quotes');
      else if (surplus !== undefined) this.#complain(`ignoring extra data starting with '${surplus}'`);
      return true;
    }
    return false;
  }

  #read(line: string): void {
    const words = (line.trimEnd().match(WORD) ?? []).filter((word) => !/^[#!]/.test(word));
    const [keyword, value = ''] = words;
    const current = this.#open.at(-1);
    if (keyword === undefined || !current) return;

    const { section, seen } = current;
    const within = section.path.replace(/.*\//, '');
    const opensSection = isSection(keyword, within);
    if (!this.#checkForm(words, opensSection)) return;

    if (keyword === '}' && within !== '') {
      this.#open.pop();
      return;
    }
    if (keyword === '}') this.problems.push(`unmatched '}' at line ${this.#number} of ${this.path}`);
    if (!isKeywordOf(within, keyword)) {
      this.#reject(`invalid keyword${within && ` in the ${within} section`}: ${keyword}`);
      return;
    }

    if (seen.has(keyword) && !isRepeatable(keyword, within)) this.#reject(`duplicate keyword: ${keyword}`);
    seen.add(keyword);

    if (opensSection) {
      const inner = { path: within ? `${within}/${keyword}` : keyword, lines: [] };
      this.sections.push(inner);
      this.#open.push({ section: inner, seen: new Set() });
    } else this.#set(section, keyword, value.replace(/^"|"$/g, ''), line);
  }

  #isPattern(text: string): boolean {
    if (text.startsWith('*')) return text === '*' && this.acceptsStar;
    return recover(SyntaxError, false, () => !!new LenientRegExp(text));
  }

  #set(section: Section, keyword: string, value: string, line: string): void {
    const problem = valueProblem(keyword, value);
    if (section.path.startsWith('blacklist') && !this.#isPattern(value)) {
      this.#reject(`parsing failed: ${line}`);
      this.problems.push('error parsing config file');
      this.hasFailed = true;
    } else if (DEPRECATED.includes(keyword))
      this.problems.push(`${this.path} line ${this.#number}: ignoring deprecated option "${keyword}"`);
    else if (problem) this.#reject(problem);
    else section.lines.push([keyword, value]);
  }
}
