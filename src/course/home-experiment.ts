/** The home page's experiment: two clusters that differ only in their fencing suffer the same cut. */
import type { Scenario } from './run';

export const SETUPS = ['unfenced', 'fenced'] as const;
export type Setup = (typeof SETUPS)[number];

/** The stage comes with one order, which no customer has placed. */
const EMPTY_SHOP = 'node1# rm /var/www/html/orders/1001; sync';

/** The stage has a fence device, whose delay decides the race. DRBD must also hold its writes until the peer is fenced. */
const FENCE = `node1-2# sed -i '/^resource/a net { fencing resource-and-stonith; } handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }' /etc/drbd.d/r0.res; drbdadm adjust r0
node1# pcs property set stonith-action=off`;

const UNFENCE = 'node1# pcs property set stonith-enabled=false; pcs stonith delete fence';

const CUT = `wait# 2
fault# {kind: link, network: internal, from: node1, to: node2, cut: true}
wait# 24`;

const scenario = (fencing: string): Scenario => ({
  after: 'mirror-service',
  prepare: `${EMPTY_SHOP}\n${fencing}`,
  play: CUT,
  customers: true,
});

export const HOME_EXPERIMENT: Readonly<Record<Setup, Scenario>> = {
  unfenced: scenario(UNFENCE),
  fenced: scenario(FENCE),
};
