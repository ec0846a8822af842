import { useState } from 'react';
import { useMessages } from '../../messages';
import { act } from '../state/actions';
import { copyText } from '../terminals/clipboard';
import { CopyIcon, TypeIcon } from '../ui/icons';

/** Keeps each word whole where it fits. A browser would also break after a hyphen, and split `--start` in two. */
const wordsOf = (line: string) =>
  // biome-ignore lint/suspicious/noArrayIndexKey: words may repeat, and never move
  line.split(/(\S*-\S*)/).map((part, index) => (index % 2 === 1 ? <span key={index}>{part}</span> : part));

/** A command in lab text, with buttons to copy it or to type it into its machine's terminal without running it. */
export function CommandLine({ machine, text }: { machine: string; text: string }) {
  const t = useMessages();
  const [copied, setCopied] = useState(false);
  const copy = async () => {
    setCopied(await copyText(text));
    setTimeout(() => setCopied(false), 1500);
  };
  return (
    <div className="command">
      <div className="command-head">
        <span className="command-machine">{t.lab.runOn(machine)}</span>
        <button type="button" className="quiet-button" title={t.app.copy} onClick={() => void copy()}>
          <CopyIcon />
          <span>{copied ? t.app.copied : t.app.copy}</span>
        </button>
        <button
          type="button"
          className="quiet-button"
          title={t.app.typeForMeOn(machine)}
          onClick={() => act.type(machine, text)}
        >
          <TypeIcon />
          <span>{t.app.typeForMe}</span>
        </button>
      </div>
      <pre>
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
