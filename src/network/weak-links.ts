/** What lossy and slow links do to single packets. Every sender draws from the same shares. */
import { randomWord } from '../kernel/random';
import type { Weakness } from '../world/fault';
import type { World } from '../world/world';

export const roundTripLoss = ({ lossThere, lossBack }: Weakness): number => 1 - (1 - lossThere) * (1 - lossBack);

export const roundTripDelay = (weakness: Weakness | undefined): number =>
  weakness ? weakness.delayThereMs + weakness.delayBackMs : 0;

/** The same way, as its other end sees it. */
export const reversed = (weakness: Weakness): Weakness => ({
  lossThere: weakness.lossBack,
  lossBack: weakness.lossThere,
  delayThereMs: weakness.delayBackMs,
  delayBackMs: weakness.delayThereMs,
});

/** The weakness of a way that crosses two networks. */
export function inSeries(first: Weakness | undefined, second: Weakness): Weakness {
  if (!first) return second;
  return {
    lossThere: 1 - (1 - first.lossThere) * (1 - second.lossThere),
    lossBack: 1 - (1 - first.lossBack) * (1 - second.lossBack),
    delayThereMs: first.delayThereMs + second.delayThereMs,
    delayBackMs: first.delayBackMs + second.delayBackMs,
  };
}

const WORDS = 2 ** 32;

/** Draws whether a packet is lost. Without loss it draws nothing, so healthy worlds keep their random numbers. */
export const isLost = (world: World, loss = 0): boolean => loss > 0 && randomWord(world) / WORDS < loss;

export const isRoundTripLost = (world: World, weakness: Weakness | undefined): boolean =>
  weakness !== undefined && isLost(world, roundTripLoss(weakness));

/** Draws how many packets in a row meet a fate that has this probability, which must be below 1. */
export function runLength(world: World, probability: number): number {
  if (probability <= 0) return 0;
  return Math.floor(Math.log((randomWord(world) + 1) / WORDS) / Math.log(probability));
}

/** TCP sends its SYN again after a second, and then doubles the wait. */
const FIRST_RETRY_MS = 1000;

/** Draws how long lost packets hold up a TCP handshake. The result may exceed `limit`, at which the client gives up. */
export function handshakeDelay(world: World, { lossThere, lossBack }: Weakness, limit: number): number {
  let hasArrived = false;
  let waited = 0;

  while (waited <= limit) {
    // Once a SYN has arrived, the server repeats its answer by itself.
    hasArrived ||= !isLost(world, lossThere);
    if (hasArrived && !isLost(world, lossBack)) break;
    waited = 2 * waited + FIRST_RETRY_MS;
  }
  return waited;
}
