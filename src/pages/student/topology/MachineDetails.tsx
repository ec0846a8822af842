import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { topologyMessages } from './messages';
import { ResourceButton } from './ResourceButton';

/** Details of the selected machine. */
export function MachineDetails({ machine: name }: { machine: string }) {
  const t = { ...useMessages(), ...useMessages(topologyMessages) };
  const machine = useSession((session) => session.view.machines[name]);
  if (!machine) return null;
  const { cluster } = machine;
  return (
    <aside className="facts" aria-label={`${t.picture.facts}: ${name}`}>
      <header>
        <h2>{name}</h2>
        <button type="button" className="quiet-button" onClick={() => act.showTerminal(name)}>
          {t.picture.openTerminal}
        </button>
        <button
          type="button"
          className="icon-button"
          aria-label={t.app.close}
          onClick={() => useSession.setState({ selection: null })}
        >
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d="M4 4l8 8M12 4l-8 8" />
          </svg>
        </button>
      </header>
      <dl>
        <dt>{t.picture.hostname}</dt>
        <dd>{machine.hostname}</dd>
        {machine.nics.map((nic) => (
          <div className="fact-row" key={nic.name}>
            <dt>
              {nic.name} <span className="fact-network">{nic.network}</span>
            </dt>
            <dd>
              {nic.addresses.length > 0 ? nic.addresses.join(', ') : t.picture.noAddress}
              {!nic.plugged && ` (${t.picture.unplugged})`}
            </dd>
          </div>
        ))}
        <MachineResources machine={name} />
        {cluster && (
          <>
            <dt>{t.picture.membership}</dt>
            <dd>{cluster.members.join(', ')}</dd>
            <dt>{t.status.dc}</dt>
            <dd>{cluster.dc ?? t.status.noDc}</dd>
            <dt>{t.status.votes}</dt>
            <dd>{t.status.votesOf(cluster.votes, cluster.expectedVotes, cluster.quorum)}</dd>
          </>
        )}
      </dl>
    </aside>
  );
}

/** The resources on a machine, each linked to its explanation. */
function MachineResources({ machine }: { machine: string }) {
  const t = useMessages(topologyMessages).resource;
  const resources = useSession((session) => session.view.resources);
  const here = Object.values(resources).flatMap((resource) => {
    const place = resource.places.find((each) => each.machine === machine);
    return place ? [{ resource, state: place.state }] : [];
  });
  if (here.length === 0) return null;
  return (
    <>
      <dt>{t.here}</dt>
      <dd className="fact-resources">
        {here.map(({ resource, state }) => (
          <ResourceButton key={resource.id} resource={resource} state={state} />
        ))}
      </dd>
    </>
  );
}
