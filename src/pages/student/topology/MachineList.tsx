import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { groupByPartition } from '../../shared/state/cluster';
import { useSession } from '../../shared/state/session';
import { MenuButton } from '../../shared/ui/MenuButton';
import { StateMark } from '../../shared/ui/StateMark';
import { DiskList } from '../disks/DiskList';
import { topologyMessages } from './messages';
import { powerItems } from './power';
import { ResourceButton } from './ResourceButton';

/** The topology as a list, for keyboard and screen reader users. */
export function MachineList() {
  const t = { ...useMessages(), ...useMessages(topologyMessages) };
  const view = useSession((session) => session.view);
  const { partitions } = groupByPartition(view);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard
    <section className="machine-list" tabIndex={0} aria-label={t.picture.list}>
      <ul className="island-list">
        {partitions.length === 0 && <li>{t.picture.noCluster}</li>}
        {partitions.map(({ id, belief, members }) => (
          <li key={id} className={belief.quorate ? 'is-good' : 'is-bad'}>
            {members.map(({ name }) => name).join(', ')}:{' '}
            {(belief.quorate ? t.picture.partitionQuorate : t.picture.partitionInquorate)(
              belief.votes,
              belief.expectedVotes,
            )}
            {`, ${t.status.dc}: ${belief.dc ?? t.status.noDc}`}
          </li>
        ))}
      </ul>
      <ResourceList />
      <DiskList />
      <ul>
        {Object.values(view.machines).map((machine) => (
          <li key={machine.name} className="machine-row">
            <StateMark state={machine.state} />
            <button type="button" className="machine-name" onClick={() => act.showTerminal(machine.name)}>
              {machine.name}
            </button>
            <span className="machine-state">{t.state[machine.state]}</span>
            <ul className="nic-list">
              {machine.nics.map((nic) => (
                <li key={nic.name}>
                  <span>
                    {nic.name} {nic.network} {nic.addresses.join(' ') || t.picture.noAddress}
                  </span>
                  {nic.network && machine.kind === 'guest' && (
                    <button
                      type="button"
                      className="quiet-button"
                      onClick={() =>
                        act.fault({ kind: 'cable', machine: machine.name, nic: nic.name, plugged: !nic.plugged })
                      }
                    >
                      {(nic.plugged ? t.picture.cut : t.picture.plug)(machine.name, nic.network)}
                    </button>
                  )}
                </li>
              ))}
            </ul>
            {machine.kind === 'guest' && (
              <MenuButton
                className="quiet-button"
                label={t.power.label(machine.name)}
                items={() => powerItems(machine, t)}
              />
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** All resources and their locations, in configuration order. */
function ResourceList() {
  const t = useMessages(topologyMessages).resource;
  const resources = Object.values(useSession((session) => session.view.resources));
  if (resources.length === 0) return null;
  return (
    <>
      <h2>{t.title}</h2>
      <ul className="resource-list">
        {resources.map((resource) => (
          <li key={resource.id} className={resource.parent === null ? '' : 'is-member'}>
            <ResourceButton resource={resource} state={resource.places[0]?.state ?? resource.idle ?? 'stopped'} />
            <span className="machine-state">
              {resource.places.length === 0
                ? t.state[resource.idle ?? 'stopped']
                : resource.places
                    .map(({ machine, state, managed }) =>
                      [machine, t.state[state], !managed && t.unmanaged].filter(Boolean).join(' '),
                    )
                    .join(', ')}
            </span>
          </li>
        ))}
      </ul>
    </>
  );
}
