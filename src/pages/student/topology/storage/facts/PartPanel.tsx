import { useMessages } from '../../../../messages';
import { CommandLine } from '../../../../shared/markdown/CommandLine';
import { Explanation } from '../../../why/Explanation';
import { useDrawnView } from '../../use-drawn-view';
import { factsOf } from './facts';
import { factMessages } from './messages';
import styles from './part-panel.module.css';

/** The facts of the selected part of the storage, and the command that shows them. */
export default function PartPanel({ id }: { id: string }) {
  const t = useMessages(factMessages);
  const facts = factsOf(useDrawnView(), t).get(id);
  if (!facts) return null;

  const { title, sentences, look } = facts;
  return (
    <Explanation className={styles.panel ?? ''} title={title}>
      <p role="status">{sentences.join(' ')}</p>
      {look && <CommandLine machine={look.machine} text={look.command} />}
    </Explanation>
  );
}
