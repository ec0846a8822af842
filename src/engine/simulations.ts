import { simulationFactory } from './simulation-factory';
import { fetchWorld } from './worlds/prebuilt-worlds';

/** The factory that the worker uses. */
export const simulations = simulationFactory(fetchWorld);
