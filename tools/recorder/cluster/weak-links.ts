// Links that lose packets, delay them or flap. `heal` of network.ts ends all three.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { forwardedMatch, macOf, nft, onHeal, port } from './network';

const RELAY = fileURLToPath(new URL('delay-relay.py', import.meta.url));

export interface Direction {
  readonly from: string;
  readonly to: string;
  readonly nic: number;
}

const matchOf = ({ from, to, nic }: Direction) => forwardedMatch(from, to, nic);

export function losePackets(directions: readonly Direction[], percent: number): void {
  const chance = `numgen random mod 100 < ${percent}`;
  nft(...directions.map((each) => `add rule bridge cuts forward ${matchOf(each)} ${chance} drop`));
}

/** The bridge drops the frames, and a relay for each direction carries them instead. */
export async function delayPackets(directions: readonly Direction[], milliseconds: number): Promise<void> {
  const relays = directions.map(({ from, to, nic }) => {
    const args = [RELAY, port(from, nic), port(to, nic), macOf(to, nic), String(milliseconds)];
    return spawn('python3', args, { stdio: ['pipe', 'pipe', 'inherit'] });
  });
  for (const relay of relays) onHeal(() => relay.kill());

  await Promise.all(relays.map((relay) => once(relay.stdout, 'data')));
  nft(...directions.map((each) => `add rule bridge cuts forward ${matchOf(each)} drop`));
  await Promise.all(relays.map((relay) => once(relay.stdin.end(), 'close')));
}

let flappingLinks = 0;

/** Begins with the cut, as the simulator's fault does. */
export function flap(directions: readonly Direction[], downSeconds: number, upSeconds: number): void {
  const chain = `flap${++flappingLinks}`;
  nft(
    `add chain bridge cuts ${chain}`,
    ...directions.map((each) => `add rule bridge cuts forward ${matchOf(each)} jump ${chain}`),
  );

  let timer: NodeJS.Timeout;
  const goDown = () => {
    timer = setTimeout(comeUp, downSeconds * 1000);
    nft(`add rule bridge cuts ${chain} drop`);
  };
  const comeUp = () => {
    timer = setTimeout(goDown, upSeconds * 1000);
    nft(`flush chain bridge cuts ${chain}`);
  };
  goDown();
  onHeal(() => clearTimeout(timer));
}
