import { useMessages } from '../../messages';
import { MenuButton } from '../ui/MenuButton';
import { useNotebook } from './context';
import { notebookMessages } from './messages';
import styles from './notebook.module.css';

interface Props {
  readonly chosen: readonly string[];
  readonly choose: (machines: readonly string[]) => void;
}

/** A click moves a step that is on one machine. Where it is on several, a click adds or removes one. */
export function MachineChoice({ chosen, choose }: Props) {
  const t = useMessages(notebookMessages);
  const built = useNotebook(({ machines }) => machines);
  const nodes = useNotebook(({ exercise }) => exercise?.settings.nodes) ?? [];
  const all = [...new Set([...built, ...nodes, ...chosen])];

  const toggle = (name: string) => choose(all.filter((each) => chosen.includes(each) !== (each === name)));
  const click = (name: string) => (chosen.length > 1 ? toggle(name) : choose([name]));

  const several = () => [
    ...(nodes.length > 1 ? [{ label: t.allNodes, run: () => choose(nodes) }] : []),
    ...all.map((name) => ({
      label: chosen.includes(name) ? t.notOn(name) : t.alsoOn(name),
      disabled: chosen.length === 1 && chosen[0] === name,
      run: () => toggle(name),
    })),
  ];

  return (
    <fieldset className={`segmented ${styles.choice}`} aria-label={t.machines}>
      {all.map((name) => (
        <button type="button" key={name} aria-pressed={chosen.includes(name)} onClick={() => click(name)}>
          {name}
        </button>
      ))}
      <MenuButton label={t.several} title={t.several} className="" items={several}>
        +
      </MenuButton>
    </fieldset>
  );
}
