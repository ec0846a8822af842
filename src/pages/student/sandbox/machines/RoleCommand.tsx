import { useState } from 'react';
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import { type NodeDuty, nodesInRole } from '../../../../lab/format/node-roles';
import type { Command, NodeRole } from '../../../../lab/format/text-notation';
import { useMessages } from '../../../messages';
import { RespelledLine } from '../../../shared/markdown/CommandLine';
import { useSession } from '../../../shared/state/session';
import styles from './machines.module.css';
import { machineMessages } from './messages';

function dutyOf(name: string, { machines, resources }: PublicView): NodeDuty {
  const state = entryOf(machines, name)?.state;
  const places = Object.values(resources).flatMap(({ places, kind, isFenceDevice }) =>
    places.flatMap((place) => (place.machine === name && !isFenceDevice ? { ...place, kind } : [])),
  );

  return {
    name,
    isInService: state === 'member' || state === 'maintenance',
    isPromoted: places.some((place) => place.state === 'promoted'),
    isServing: places.some(({ kind }) => kind === 'primitive'),
  };
}

/** A command for the node that has a role now. If that isn't one node, the reader chooses. */
export function RoleCommand({ nodeRole, commands }: { nodeRole: NodeRole; commands: readonly Command[] }) {
  const t = useMessages(machineMessages);
  const [chosen, choose] = useState<string>();
  const current = useSession(({ view }) => {
    const duties = commands.map(({ machine }) => dutyOf(machine, view));
    const nodes = nodesInRole(nodeRole, duties);
    return nodes.length === 1 ? nodes[0] : undefined;
  });
  const target = chosen ?? current;

  // Once typed, it stays with its node: a second click must not take down the node that has taken over.
  return (
    <RespelledLine
      machine={target ?? ''}
      text={commands[0]?.text ?? ''}
      isUnaided={!target}
      onTyped={() => choose(target)}
    >
      <span className={styles.role}>{t.onRole[nodeRole]}</span>
      {commands.map(({ machine }) => (
        <button type="button" key={machine} aria-pressed={machine === target} onClick={() => choose(machine)}>
          {machine}
        </button>
      ))}
    </RespelledLine>
  );
}
