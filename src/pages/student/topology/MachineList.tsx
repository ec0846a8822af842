import type { PublicView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { groupByPartition, siteName } from '../../shared/state/cluster';
import { isActiveTwice, isInSplitBrain, isPromotedTwice } from '../../shared/state/health';
import { useSettings } from '../../shared/state/settings';
import { MenuButton } from '../../shared/ui/MenuButton';
import { StateMark } from '../../shared/ui/StateMark';
import { DiskList } from '../disks/DiskList';
import type { TopologyActions } from './actions';
import { standingFailovers } from './aftermath';
import { plainId } from './chips';
import { clientMessages } from './client-messages';
import { clientText } from './client-text';
import { cutsOn } from './cuts';
import { healthMessages } from './health-messages';
import { MachineFacts } from './MachineFacts';
import { topologyMessages } from './messages';
import { powerItems } from './power';
import { ResourceButton } from './ResourceButton';
import { roomMessages } from './room/messages';
import { serviceMessages } from './services/messages';
import { roleGroupsOf } from './services/role-groups';
import { replicationOf, volumeNames } from './services/service-text';
import { issueTexts } from './statements/details';
import { narrate } from './statements/narration';

/** The topology as a list, for keyboard and screen reader users. It has everything that the drawing has. */
export default function MachineList({ view, actions }: { view: PublicView; actions: TopologyActions }) {
  const core = useMessages();
  const t = useMessages(topologyMessages).topology;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard
    <section className="machine-list" tabIndex={0} aria-label={t.list}>
      <ClusterList view={view} />
      <ResourceList view={view} />
      <DiskList />
      <ul>
        {Object.values(view.machines).map((machine) => (
          <li key={machine.name} className="machine-row">
            <StateMark state={machine.state} />
            <button type="button" className="machine-name" onClick={() => act.showTerminal(machine.name)}>
              {machine.name}
            </button>
            <span className="machine-state">{core.state[machine.state]}</span>
            {machine.kind === 'guest' && actions.powerMenu && (
              <MenuButton
                className="quiet-button"
                label={core.power.label(machine.name)}
                items={() => powerItems(machine, core)}
              />
            )}
            <MachineFacts view={view} machine={machine} actions={actions} />
          </li>
        ))}
      </ul>
    </section>
  );
}

/** What concerns several machines: health, partitions, tickets, replication and clients. */
function ClusterList({ view }: { view: PublicView }) {
  const { status } = useMessages();
  const { topology } = useMessages(topologyMessages);
  const client = useMessages(clientMessages);
  const health = useMessages(healthMessages);
  const room = useMessages(roomMessages);
  const services = useMessages(serviceMessages);
  const language = useSettings((settings) => settings.language);
  const lines = [
    ...view.health.violations.map(({ kind, what, machines }) => health.violation[kind]([what], machines)),
    ...issueTexts(view, health).map(health.alone),
    ...narrate(view, language).map(({ text }) => text),
    ...groupByPartition(view).partitions.map((partition) => {
      const { site, quorate, votes, expectedVotes, dc } = partition.belief;
      const facts = [
        isInSplitBrain(view, partition) && topology.splitBrain,
        quorate ? topology.quorate : topology.inquorate,
        topology.votes(votes, expectedVotes),
        `${status.dc} ${dc ?? status.noDc}`,
      ];
      return `${siteName(site)} (${partition.members.map(({ name }) => name).join(', ')}): ${facts.filter(Boolean).join(', ')}`;
    }),
    ...view.sites.flatMap(({ site, tickets }) =>
      tickets.map(
        ({ name, isGranted }) =>
          `${siteName(site)}: ${isGranted ? topology.holdsTicket(name) : `${topology.noTicket} (${name})`}`,
      ),
    ),
    ...Object.keys(view.networks).flatMap((network) =>
      cutsOn(view, network).map(([side, others]) => room.drops(network, side.join(', '), others.join(', '))),
    ),
    ...volumeNames(view).map((volume) => `DRBD ${volume}: ${replicationOf(view, volume, services).text}`),
    ...roleGroupsOf(view, services).flatMap(({ name, text, members }) => [
      `${name}: ${text}`,
      ...members.map(({ machine, role, detail }) => `${name}, ${machine}: ${role}, ${detail}`),
    ]),
    ...view.clients.map((each) => {
      const { target, status: answer, note } = clientText(each, view, language);
      return `${client.name}, ${target}: ${[answer, note].filter(Boolean).join(' ')}`;
    }),
  ];
  return (
    <ul className="island-list">
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}

/** All resources and their locations, in configuration order. */
function ResourceList({ view }: { view: PublicView }) {
  const t = useMessages(topologyMessages).resource;
  const resources = Object.values(view.resources);
  const failovers = standingFailovers(view);
  if (resources.length === 0) return null;
  return (
    <>
      <h2>{t.title}</h2>
      <ul className="resource-list">
        {resources.map((resource) => {
          const { id, parent, places, idle, lacksTicket } = resource;
          const failover = failovers.find(({ service, to }) => service === plainId(id) && to === places[0]?.machine);
          const facts = [
            idle && t.state[idle],
            idle === 'stopped' && lacksTicket && t.noTicket,
            ...places.map(({ machine, state, managed }) =>
              [machine, t.state[state], !managed && t.unmanaged].filter(Boolean).join(' '),
            ),
            isActiveTwice(view, resource) && t.twice,
            isPromotedTwice(resource) && t.promotedTwice,
            failover && t.movedFrom(failover.from),
          ];
          return (
            <li key={id} className={parent === null ? '' : 'is-member'}>
              <ResourceButton resource={resource} state={places[0]?.state ?? idle ?? 'stopped'} />
              <span className="machine-state">{facts.filter(Boolean).join(', ')}</span>
            </li>
          );
        })}
      </ul>
    </>
  );
}
