import type { Cluster } from '../cluster/cluster';
import { cutOneWay, heal, partition, setLink } from '../cluster/network';
import { type Direction, delayPackets, flap, losePackets } from '../cluster/weak-links';
import type { Recording } from './recording';

function directionsOf(from: string, others: string, oneWay: string, givenNic: string): Direction[] {
  const nic = Number(givenNic || 1);
  const outgoing = others.split(',').map((to) => ({ from, to, nic }));
  return oneWay ? outgoing : [...outgoing, ...outgoing.map(({ to }) => ({ from: to, to: from, nic }))];
}

/** The directives that cause and end faults. Replays recognise a fault by its text, so the texts must not change. */
export function faultDirectives(cluster: Cluster, recording: Recording) {
  return {
    async poweroff(nodes: string) {
      for (const node of nodes.split(',')) {
        recording.fault(`power off ${node} (abrupt)`);
        await cluster.node(node).powerOff();
      }
    },

    async boot(nodes: string) {
      for (const node of nodes.split(',')) {
        cluster.node(node).powerOn();
        recording.fault(`power on ${node}`);
      }
      for (const node of nodes.split(',')) await cluster.node(node).waitForBoot();
    },

    partition(network: string, list: string) {
      const sides = list.split('|').map((side) => side.split(','));
      const nic = network === 'eth0' ? 0 : 1;
      partition(sides, network === 'both' ? [0, 1] : [nic]);
      recording.fault(`partition ${list} on ${network === 'both' ? 'both networks' : `eth${nic}`}`);
    },

    oneway(from: string, to: string, givenNic: string) {
      const nic = Number(givenNic || 1);
      cutOneWay(from, to, nic);
      recording.fault(`drop packets from ${from} to ${to} (one way) on eth${nic}`);
    },

    loss(from: string, others: string, percent: string, oneWay: string, nic: string) {
      losePackets(directionsOf(from, others, oneWay, nic), Number(percent));
      recording.fault(`${percent}% loss between ${from} and ${others}`);
    },

    async delay(from: string, others: string, milliseconds: string, oneWay: string, nic: string) {
      await delayPackets(directionsOf(from, others, oneWay, nic), Number(milliseconds));
      recording.fault(`${milliseconds} ms of delay between ${from} and ${others}`);
    },

    flap(from: string, others: string, down: string, up: string, oneWay: string, nic: string) {
      flap(directionsOf(from, others, oneWay, nic), Number(down), Number(up));
      recording.fault(`flapping between ${from} and ${others}: ${down} s down, ${up} s up`);
    },

    heal() {
      heal();
      recording.fault('all cuts healed');
    },

    link(node: string, nic: string, state: string) {
      setLink(node, Number(nic), state);
      recording.fault(`link ${node} eth${nic} ${state}`);
    },

    async fault(node: string, command: string) {
      const { stdout, stderr, rc } = await cluster.node(node).run(command, { limit: 30 });
      recording.fault(command, { node, stdout, stderr, rc });
    },

    fencefail(plugs: string) {
      cluster.powerSwitch.failing = plugs === 'none' ? [] : plugs.split(' ');
      recording.fault(`power controller fails for: ${plugs}`);
    },
  };
}
