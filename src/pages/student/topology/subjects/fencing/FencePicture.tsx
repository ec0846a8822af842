import { useEffect, useMemo, useRef, useState } from 'react';
import type { Diagram } from '../../../../../views/stage/diagram';
import type { FencedNode } from '../../../../../views/stage/fencing/path-view';
import { useMessages } from '../../../../messages';
import { Control } from '../../Control';
import { Glyph } from '../../Glyph';
import { topologyMessages } from '../../messages';
import { Topology, type TopologyProps } from '../../Topology';
import { subjectMessages } from '../messages';
import { useScrollStop } from '../use-scroll-stop';
import styles from './fencing.module.css';
import { LitPath } from './LitPath';
import { fenceMessages } from './messages';
import { Path } from './Path';
import { deviceOf, openPathOf, PATH_GLYPHS, type PathGroup, pathGroupsOf, toneOf } from './path-groups';
import { sentencesOf } from './sentences';

const NAMES_MAX = 3;

interface PictureProps extends Pick<TopologyProps, 'view' | 'plan' | 'level'> {
  readonly fencing: NonNullable<Diagram['fencing']>;
}

/** The room with one fencing path lit, and a line for each kind of path, of which that one is open. */
export default function FencePicture({ fencing, view, plan, level }: PictureProps) {
  const t = useMessages(fenceMessages);
  const { subjects } = useMessages(subjectMessages);
  const [choice, setChoice] = useState<{ key?: string; target?: string }>({});
  const allGroups = useMemo(() => pathGroupsOf(fencing.nodes), [fencing]);
  // Until there is a device, the overview has no paths to list.
  const isDetailed = level === 'details';
  const groups = isDetailed || allGroups.some(({ paths }) => paths.some(deviceOf)) ? allGroups : [];
  // Paths that work would pass for protection without the note that fencing is off.
  const notes = fencing.notes.filter(({ id }) => isDetailed || groups.length > 0 || id !== 'off');
  const open = openPathOf(groups, choice);
  const roomActions = useMemo(() => ({ select: (target: string) => setChoice({ target }) }), []);
  const box = useRef<HTMLElement>(null);
  const tabIndex = useScrollStop(box);

  const hops = useRef<HTMLElement>(null);
  const openId = open && `${open.target} ${open.id}`;
  useEffect(() => {
    if (openId) hops.current?.scrollIntoView({ block: 'nearest' });
  }, [openId]);

  return (
    <>
      <Topology
        view={view}
        actions={roomActions}
        plan={plan}
        level={level}
        subject="fencing"
        headline={false}
        fencePaths={fencing.nodes}
        selectedMachine={open?.target}
      >
        {open && <LitPath path={open} />}
      </Topology>
      <section
        className={`diagram-box ${styles.picture}`}
        ref={box}
        tabIndex={tabIndex}
        aria-label={subjects.fencing}
        aria-busy={fencing.isChecking}
      >
        {notes.map(({ id, tone, text }) => (
          <p key={id} className={styles.note} data-tone={tone}>
            {text}
          </p>
        ))}
        {groups.map((group) => {
          const isOpen = open !== undefined && group.paths.includes(open);
          const choose = () => setChoice({ key: group.key, target: open?.target });
          return (
            <div key={group.key} className={styles.group}>
              <Summary group={group} isOpen={isOpen} onClick={groups.length > 1 ? choose : undefined} />
              {isOpen && (
                <section ref={hops} aria-label={t.toFence(open.target)}>
                  <Path path={open} />
                  <Problems
                    nodes={fencing.nodes.map(({ machine }) => ({
                      machine,
                      paths: group.paths.filter(({ target }) => target === machine),
                    }))}
                  />
                </section>
              )}
            </div>
          );
        })}
      </section>
    </>
  );
}

function Summary({ group: { paths }, isOpen, onClick }: { group: PathGroup; isOpen: boolean; onClick?: () => void }) {
  const t = useMessages(fenceMessages);
  const { machines } = useMessages(topologyMessages).topology;
  const tone = toneOf(paths);
  const devices = [...new Set(paths.flatMap((path) => deviceOf(path) ?? []))];
  const lack = paths[0]?.hops.find(({ text }) => text)?.text;
  const targets = [...new Set(paths.map(({ target }) => target))];
  return (
    <Control className={styles.summary} data-tone={tone} aria-expanded={onClick && isOpen} onClick={onClick}>
      <span role="img" aria-label={t.results[tone]}>
        <Glyph name={PATH_GLYPHS[tone]} />
      </span>
      <span>
        <b>{devices.length > NAMES_MAX ? `${devices[0]}, …` : devices.join(', ') || lack}</b> →{' '}
        {targets.length > NAMES_MAX ? machines(targets.length) : targets.join(', ')}
      </span>
      <small>{paths[0]?.caption}</small>
    </Control>
  );
}

/** Why each marked hop is marked. Paths that share a fault share its sentence. */
function Problems({ nodes }: { nodes: readonly FencedNode[] }) {
  const t = useMessages(fenceMessages);
  return sentencesOf(nodes).map(({ tone, hop, text, others }) => (
    <p key={text} className={styles.note} data-tone={tone} data-problem={hop}>
      <b>{t.hops[hop]}:</b> {text} {others.length > 0 && t.likewise(others.join(', '))}
    </p>
  ));
}
