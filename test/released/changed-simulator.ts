import type { SimulationFactory } from '../../src/engine/ports';
import { simulations } from '../../src/engine/simulations';
import type { World } from '../../src/world/world';

/** Programs whose duration the user chose, and which no release changes. */
const FIXED = /^(sleep|ping)\[/;

/** A stand-in for a later release: commands and boots take `factor` times as long, and log lines and output are reworded. */
export function changedSimulator(factor: number): SimulationFactory {
  const changed = (world: World): World => ({
    ...world,
    machines: Object.fromEntries(
      Object.entries(world.machines).map(([name, machine]) => [
        name,
        {
          ...machine,
          bootMs: Math.round(machine.bootMs * factor),
          log: machine.log.map((line) => ({ ...line, message: line.message.replace(/\.$/, '') })),
        },
      ]),
    ),
  });
  return {
    ...simulations,
    run(world, lab) {
      // Only a world that nobody has logged in to is a start world; later branches inherit the change.
      const isStart = Object.values(world.machines).every(({ logins }) => logins.length === 0);
      const simulation = simulations.run(isStart ? changed(world) : world, lab);
      const { tasks } = simulation.runtime;
      const timer = tasks.timer.bind(tasks);
      tasks.timer = (delay, fire) =>
        timer(FIXED.test(tasks.current?.name ?? '') ? delay : Math.ceil(delay * factor), fire);
      const open = simulation.openTerminal.bind(simulation);
      simulation.openTerminal = (machine, columns, rows, events) =>
        open(machine, columns, rows, {
          ...events,
          output: (data) => events.output(data.replace('Complete!', 'Done.')),
        });
      return simulation;
    },
  };
}
