import type { Process, Program } from '../../../shell/process';
import { ownSyntax } from '../../kit/own-syntax';
import { Prompter } from '../../kit/prompter';
import { table } from '../../kit/table';
import { domains } from '../hypervisor/domains';
import { directly } from '../hypervisor/libvirt/connect';
import { attempt, LibvirtError } from '../hypervisor/libvirt/errors';
import { cmdlets, findCmdlet, type Item, isSet } from './cmdlets';
import { bind, type Invocation, parametersOf, parseLine } from './syntax';

const BANNER = "PowerShell 7.3.4\nHyper-V's cmdlets work on this host's guests. 'help' lists them, 'exit' leaves.\n\n";
const CHOICES = '[Y] Yes  [A] Yes to All  [N] No  [L] No to All (default is "Y"): ';

function formatted(items: readonly Item[]): string {
  const names = Object.keys(items[0]?.properties ?? {});
  const rows = [
    names.map((name) => '-'.repeat(name.length)),
    ...items.map(({ properties }) => Object.values(properties)),
  ];
  return names.length === 0 ? '' : `\n${table({ between: ' ', last: 'trimmed' }, names, rows)}\n`;
}

async function invoke(prompter: Prompter, { name, tokens }: Invocation, input: Item[] | undefined): Promise<Item[]> {
  const { process } = prompter;
  const cmdlet = findCmdlet(name);
  if (/^exit$/i.test(name)) process.exit(0);
  if (/^(help|get-help|get-command)$/i.test(name)) {
    const about = findCmdlet(tokens[0]?.[0] ?? '')?.name;
    for (const [own, [syntax]] of Object.entries(cmdlets))
      if (own === (about ?? own)) await process.stdout.write(`${own} ${syntax}\n`);
    return [];
  }
  if (!cmdlet)
    throw new LibvirtError(
      `The term '${name}' is not recognized as a name of a cmdlet, function, script file, or executable program.\nCheck the spelling of the name, or if a path was included, verify that the path is correct and try again.`,
    );
  if (process.credentials.uid !== 0 || process.machine.kind !== 'hypervisor')
    throw new LibvirtError('You do not have the required permission to complete this task.');
  const bound = bind(cmdlet.syntax, tokens);
  let answer = isSet(bound, 'Force') || isSet(bound, 'Confirm', '$false') ? 'a' : '';
  const confirm = async (question: string) => {
    if (answer === 'a' || answer === 'l') return answer === 'a';
    await process.stdout.write(`\nConfirm\nAre you sure you want to perform this action?\n${question}\n`);
    const typed = await prompter.ask(CHOICES);
    answer = typed.kind === 'line' ? typed.text.trim().toLowerCase().charAt(0) || 'y' : 'l';
    return answer === 'y' || answer === 'a';
  };
  return cmdlet.run({ hypervisor: await directly(process), bound, input, confirm });
}

/** Whether something has worked; if not, PowerShell says so in red. */
async function succeeds({ stderr }: Process, work: () => Promise<void>): Promise<boolean> {
  try {
    await work();
    return true;
  } catch (error) {
    if (!(error instanceof LibvirtError)) throw error;
    const text = error.lines.join(': ');
    await stderr.write(stderr.isTerminal ? `\x1b[91m${text}\x1b[0m\n` : `${text}\n`);
    return false;
  }
}

async function runPipeline(prompter: Prompter, pipeline: readonly Invocation[]): Promise<void> {
  let items: Item[] | undefined;
  for (const each of pipeline)
    items = await attempt(findCmdlet(each.name)?.name ?? each.name, () => invoke(prompter, each, items));
  await prompter.process.stdout.write(formatted(items ?? []));
}

/** A statement that fails doesn't keep the next from running. Gives the last one's status. */
async function runLine(prompter: Prompter, line: string): Promise<number> {
  let worked = true;
  const isRead = await succeeds(prompter.process, async () => {
    for (const pipeline of await attempt('ParserError', () => parseLine(line)))
      worked = await succeeds(prompter.process, () => runPipeline(prompter, pipeline));
  });
  return isRead && worked ? 0 : 1;
}

function proposals({ world }: Process, before: readonly string[], current: string): string[] {
  const name = before[before.findLastIndex((word) => /[;|]$/.test(word)) + 1];
  if (name === undefined) return Object.keys(cmdlets);
  return current.startsWith('-')
    ? parametersOf(findCmdlet(name)?.syntax ?? '').map((each) => `-${each.name}`)
    : domains(world).map((guest) => guest.name);
}

/** `pwsh`, or `pwsh -Command LINE`. */
export const powershell: Program = ownSyntax(
  {
    works: '-Command',
    harmless: '-NoLogo -NonInteractive -NoProfile',
    refused: '-EncodedCommand -ExecutionPolicy -File -NoExit -Version -WorkingDirectory',
  },
  async (process, typed, admit) => {
    const prompter = new Prompter(process);
    while (admit(typed[0] ?? '')) typed.shift();
    const words = typed.filter((word, at) => at > 0 || !/^-c(ommand)?$/i.test(word));
    if (words.length > 0) return runLine(prompter, words.join(' '));
    if (!process.stdin.isTerminal) return runLine(prompter, await process.stdin.readAll());
    // Ctrl-C doesn't end the shell.
    process.onSignal('INT', () => {});
    await process.stdout.write(BANNER);
    for (;;) {
      const typed = await prompter.ask(`PS ${process.cwd}> `, (before, current) => proposals(process, before, current));
      if (typed.kind === 'end') return 0;
      if (typed.kind === 'line') await runLine(prompter, typed.text);
    }
  },
);
