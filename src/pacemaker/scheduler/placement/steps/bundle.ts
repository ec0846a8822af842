/** The placement steps of a bundle. The containers are placed first, and the other parts follow them. */

import type { Bundle } from '../../model/resource';
import { INFINITY } from '../../model/score';
import type { Board } from '../board';
import { withHost } from '../links';
import { source } from '../terms';
import { spread } from './spread';
import { type Prerequisites, reportScores, type Step } from './step';

function spreadContainers(board: Board, bundle: Bundle): Prerequisites {
  const instances = bundle.replicas.map(({ container }) => container);
  return spread(board, { owner: bundle, instances, total: instances.length, perNode: bundle.replicasPerHost });
}

function* completeReplicas(board: Board, { replicas }: Bundle): Prerequisites {
  for (const { ip, container, connection, instance } of replicas) {
    if (ip) yield ip;
    if (!connection) continue;
    const hostConnection = board.nodeOf(container)?.connection;
    if (hostConnection) board.links.add(withHost(connection, hostConnection));
    yield connection;
    if (!instance) continue;
    board.write(
      instance,
      board.sheet(instance).set(source('remote'), (node) => (node === connection.remoteNode ? INFINITY : -INFINITY)),
    );
    yield instance;
  }
}

/** Places the bundle's clone. Its instances already have nodes, so this only decides promotion. */
function* finishClone(board: Board, bundle: Bundle): Prerequisites {
  const { clone, replicas } = bundle;
  if (!clone) return;
  const guests = new Set(replicas.map(({ connection }) => connection?.remoteNode));
  board.write(
    clone,
    board.sheet(clone).set(source('remote'), (node) => (guests.has(node) ? 0 : -INFINITY)),
  );
  yield clone;
}

export const BUNDLE_STEPS: readonly Step<Bundle>[] = [reportScores, spreadContainers, completeReplicas, finishClone];
