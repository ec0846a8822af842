import { entryOf } from '../../../kernel/records';
import { expandRanges, parseScript } from '../../../simulation/scripts/script';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useRespelled } from '../../shared/state/respelled';
import { useSession } from '../../shared/state/session';
import { TypeIcon } from '../../shared/ui/icons';
import { courseMessages } from './messages';

export type Typist = (typing: { machine: string; command?: string; isLiteral?: boolean }) => void;

interface Props {
  readonly script: string;
  /** The commands are about their syntax, so they stay as they are written with every tool set. */
  readonly isLiteral?: boolean;
  /** Types on the chapter's own cluster. Without it, commands go to the work that the chapter was looked up from. */
  readonly typist?: Typist;
}

/** A chapter's commands. Each has one button per target machine, which types the command without running it. */
export function Commands({ script, ...rest }: Props) {
  const steps = parseScript(script).map((step) => ({
    machines: expandRanges([step]).map(({ machine }) => machine),
    command: step.command,
  }));
  return steps.map(({ machines, command }, at) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a script can repeat a command
    <Command key={`${at} ${command}`} machines={machines} written={command} {...rest} />
  ));
}

interface CommandProps extends Omit<Props, 'script'> {
  readonly machines: readonly string[];
  readonly written: string;
}

function Command({ machines, written, isLiteral, typist }: CommandProps) {
  const t = useMessages(courseMessages);
  const { app } = useMessages();
  const present = useSession(({ view }) => (typist ? undefined : view.machines));
  const respelled = useRespelled(written);
  const command = isLiteral ? written : respelled;
  return (
    <div className="command">
      <div className="command-head">
        <span className="command-machine">{t.typeOn(machines.length)}</span>
        {machines.map((machine) => (
          <button
            key={machine}
            type="button"
            className="quiet-button"
            aria-label={app.typeForMeOn(machine)}
            disabled={present && !entryOf(present, machine)}
            onClick={() => (typist ? typist({ machine, command: written, isLiteral }) : act.type(machine, command))}
          >
            {machine === machines[0] && <TypeIcon />}
            {machine}
          </button>
        ))}
      </div>
      <pre>{command}</pre>
    </div>
  );
}
