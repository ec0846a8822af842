import { type ReactNode, useState } from 'react';
import type { Command } from '../../../lab/format/text-notation';
import { useMessages } from '../../messages';
import { act } from '../state/actions';
import { useRespelled } from '../state/respelled';
import { copyText } from '../terminals/clipboard';
import { CopyIcon } from '../ui/icons';

/** Keeps each word whole. A browser would also break after a hyphen, and before an address. */
const wordsOf = (line: string) =>
  // biome-ignore lint/suspicious/noArrayIndexKey: words may repeat, and never move
  line.split(/(\S+)/).map((part, index) => (index % 2 === 1 ? <span key={index}>{part}</span> : part));

/** A word that is longer than a line is scrolled to, and only then does the keyboard need to stop there. */
function focusableWhileScrolled(box: HTMLElement | null) {
  if (!box) return;

  const observer = new ResizeObserver(() => {
    if (box.scrollWidth > box.clientWidth) box.tabIndex = 0;
    else box.removeAttribute('tabindex');
  });
  observer.observe(box);
  return () => observer.disconnect();
}

/** One block for a command that is typed on several machines. After typing it on one, it offers the next. */
export function CommandBlock({ commands, isUnaided }: { commands: readonly Command[]; isUnaided?: boolean }) {
  const [at, choose] = useState(0);
  const command = commands[at] ?? commands[0];
  if (!command) return null;
  if (commands.length === 1) return <RespelledLine {...command} isUnaided={isUnaided} />;
  return (
    <RespelledLine {...command} isUnaided={isUnaided} onTyped={() => choose(Math.min(at + 1, commands.length - 1))}>
      {[...commands.entries()].map(([index, { machine }]) => (
        <button type="button" key={index} aria-pressed={index === at} onClick={() => choose(index)}>
          {machine}
        </button>
      ))}
    </RespelledLine>
  );
}

interface Props extends Command {
  /** The reader knows the command, and types it without buttons. */
  readonly isUnaided?: boolean;
  readonly onTyped?: () => void;
  /** Shown in place of the machine's name. */
  readonly children?: ReactNode;
}

/** A command that was written for the course's tools. */
export function RespelledLine(props: Props) {
  return <CommandLine {...props} text={useRespelled(props.text)} />;
}

/** A command in lab text, with buttons to copy it or to type it into its machine's terminal without running it. */
export function CommandLine({ machine, text, isUnaided, onTyped, children }: Props) {
  const t = useMessages();
  const [copied, setCopied] = useState(false);
  const copy = async () => {
    setCopied(await copyText(text));
    setTimeout(() => setCopied(false), 1500);
  };
  return (
    <div className="command">
      <div className="command-head">
        <span className="command-machine">{children ?? t.lab.runOn(machine)}</span>
        {isUnaided ? (
          <span className="command-note">{t.app.typeYourself}</span>
        ) : (
          <>
            <button
              type="button"
              className="quiet-button"
              title={t.app.copy}
              aria-label={copied ? t.app.copied : t.app.copy}
              onClick={() => void copy()}
            >
              {copied ? t.app.copied : <CopyIcon />}
            </button>
            <button
              type="button"
              className="quiet-button"
              title={t.app.typeForMeOn(machine)}
              onClick={({ detail }) => {
                // The second half of a double click would type on the block's next machine.
                if (detail > 1) return;

                act.type(machine, text);
                onTyped?.();
              }}
            >
              {t.app.typeForMe}
            </button>
          </>
        )}
      </div>
      <pre ref={focusableWhileScrolled}>
        <code>
          {text.split(/^/m).map((line, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: lines may repeat, and never move
            <span key={index} className="command-line">
              {wordsOf(line)}
            </span>
          ))}
        </code>
      </pre>
    </div>
  );
}
