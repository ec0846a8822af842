import type { PublicView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { demoMessages } from './demo-messages';

/** How to read the intact cluster, in the place where its response to a fault will be told. */
export function StartingPoint({ view }: { view: PublicView }) {
  const { facts: t, waiting } = useMessages(demoMessages);
  const cluster = Object.values(view.machines).find((machine) => machine.cluster)?.cluster;
  const [client] = view.clients;
  const device = Object.values(view.resources).find(({ isFenceDevice }) => isFenceDevice);
  const isUnfenced = view.health.issues.some(({ kind }) => kind === 'fencing-off');
  const facts = [
    client?.servedBy && t.service(client.servedBy, client.address),
    cluster && t.quorum(cluster.quorum, cluster.expectedVotes),
    cluster?.dc && t.dc(cluster.dc),
    isUnfenced ? t.unfenced() : device && t.fencing(device.id),
  ];
  return (
    <>
      {facts.map(
        (fact) =>
          fact && (
            <p key={fact[0]} className="demo-fact">
              <strong>{fact[0]}</strong> <span>{fact[1]}</span>
            </p>
          ),
      )}
      <p className="demo-waiting">{waiting}</p>
    </>
  );
}
