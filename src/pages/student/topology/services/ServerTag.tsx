import type { MachineView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { linkBetween } from '../links';
import { serviceMessages } from './messages';

const VOTE = {
  vote: ['is-good', 'check'],
  'no-vote': ['is-absent', 'dash'],
  disconnected: ['is-bad', 'cross'],
} as const;

interface ServerTagProps {
  readonly service: 'qnetd' | 'arbitrator';
  readonly server: MachineView;
  readonly machine: MachineView;
}

/** A node's connection to a quorum device or an arbitrator, if it has one. */
export function ServerTag({ service, server, machine }: ServerTagProps) {
  const t = useMessages(serviceMessages);
  const { view } = useDrawing();
  const { qdevice, leases } = machine;
  if (!server.roles?.includes(service)) return null;
  if (service === 'qnetd')
    return (
      qdevice && (
        <span className={`rail-tag ${VOTE[qdevice.state][0]}`} title={qdevice.algorithm}>
          <Glyph name={VOTE[qdevice.state][1]} />
          <span>{t.qdevice[qdevice.state]}</span>
        </span>
      )
    );
  const isUp = server.leases && ['up', 'poor'].includes(linkBetween(view, machine, server).state);
  return (
    leases && (
      <span className={isUp ? 'rail-tag' : 'rail-tag is-bad'}>
        <Glyph name={isUp ? 'link' : 'cross'} />
        <span>{t.booth}</span>
      </span>
    )
  );
}
