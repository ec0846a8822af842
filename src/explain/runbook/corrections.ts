import { isSamePlace } from '../words/likeness';
import { isCommand, type Line } from '../work/line';

/** `name=value`, or a property of NetworkManager with its value. */
const SETTING = /(?<= )([\w.-]+=|ipv[46]\.[\w-]+ )("[^"]*"|'[^']*'|\S+)/g;

/** Whether the later line, such as `pcs stonith update ID …`, is about what the earlier one has made. */
export function isAbout(later: Line, earlier: Line): boolean {
  const [program, kind, verb = '', ...operands] = later.command.replace(SETTING, '').trim().split(/\s+/);
  const words = earlier.command.split(/\s+/);
  const isSameTool = words[0] === program && words[1] === kind && isSamePlace(earlier, later);
  const isUpdate = /^(create|add)$/.test(words[2] ?? '') && /^(update|mod|modify)$/.test(verb);
  return (
    isSameTool &&
    isUpdate &&
    operands.length > 0 &&
    operands.every((word) => word.startsWith('-') || words.includes(word))
  );
}

/** A command with the values that later lines gave its settings. Only a replay can tell whether it does their work. */
export function withCorrections(line: Line, later: readonly Line[]): Line {
  const corrections = isCommand(line) ? later.filter((each) => isAbout(each, line)) : [];
  const values = new Map(
    corrections.flatMap(({ command }) => [...command.matchAll(SETTING)].map(([setting, name]) => [name, setting])),
  );
  const names = [...line.command.matchAll(SETTING)].map(([, name]) => name);
  const command = line.command.replace(SETTING, (setting, name: string) =>
    names.indexOf(name) === names.lastIndexOf(name) ? (values.get(name) ?? setting) : setting,
  );
  return command === line.command ? line : { ...line, command };
}
