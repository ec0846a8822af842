/** Traces of the packaged agents that run as processes. */
import { appendToTraceFile, createTraceFile, wantsTraceFile } from '../../../agents/trace/file';
import { Trace } from '../../../agents/trace/lines';
import { machineView, parametersView } from '../../../agents/trace/views';
import { observing } from '../../../kernel/observer';
import type { AgentCall } from '../../../pacemaker/executor/agent';
import type { Process } from '../../../shell/process';

/** How crm_resource asks any agent for a trace on its error stream. */
export const SHOW_TRACE = { OCF_TRACE_RA: '1', OCF_TRACE_FILE: '/dev/stderr' };

export const showsTrace = ({ env }: Process): boolean =>
  env.OCF_TRACE_RA === SHOW_TRACE.OCF_TRACE_RA && env.OCF_TRACE_FILE === SHOW_TRACE.OCF_TRACE_FILE;

/** Stands for `exit` until the trace's last lines are written. */
class AgentExit extends Error {
  constructor(readonly status: number) {
    super(`the agent exits with ${status}`);
  }
}

function withOverrides<T extends object>(real: T, overrides: Partial<T>): T {
  return new Proxy(real, {
    get(_, key) {
      if (Object.hasOwn(overrides, key)) return Reflect.get(overrides, key);

      const value = Reflect.get(real, key);
      return typeof value === 'function' ? value.bind(real) : value;
    },
  });
}

const commandLine = (argv: readonly string[]) =>
  argv.map((word) => (/^\S+$/.test(word) ? word : `'${word}'`)).join(' ');

/** `flush` runs before each wait, in which a timeout may kill the agent. */
function processView(process: Process, { observe }: Trace, flush: () => Promise<void>): Process {
  const afterFlush = async <Result>(wait: () => Promise<Result>) => {
    await flush();
    return wait();
  };

  const command = async <Result>(
    argv: readonly string[],
    run: () => Promise<Result>,
    statusOf: (result: Result) => number,
  ) => {
    observe(`run ${commandLine(argv)}`);
    const result = await afterFlush(run);
    observe(`status of ${commandLine(argv)}`, String(statusOf(result)));
    return result;
  };

  return withOverrides(process, {
    get machine() {
      return machineView(process.machine, observe);
    },
    stderr: withOverrides(process.stderr, { write: (text) => afterFlush(() => process.stderr.write(text)) }),
    transact: (change) =>
      process.transact((world, machine) =>
        observing(world, observe, () => change(world, machineView(machine, observe))),
      ),
    run: (argv, options) =>
      command(
        argv,
        () => process.run(argv, options),
        (status) => status,
      ),
    capture: (argv, options) =>
      command(
        argv,
        () => process.capture(argv, options),
        ({ status }) => status,
      ),
    sleep: (ms) => afterFlush(() => process.sleep(ms)),
    until: (probe, timeout) => afterFlush(() => process.until(probe, timeout)),
    exit(status) {
      throw new AgentExit(status);
    },
  });
}

/** Runs an action, on views of its process and parameters if a trace is wanted. */
export async function runTraced(
  process: Process,
  call: Pick<AgentCall, 'resource' | 'action' | 'parameters'>,
  act: (process: Process, parameters: AgentCall['parameters']) => Promise<number>,
): Promise<number> {
  const { resource, action, parameters } = call;
  const isShown = showsTrace(process);
  const path =
    wantsTraceFile(parameters) && process.transact((world, machine) => createTraceFile({ ...call, world, machine }));
  if (!isShown && !path) return act(process, parameters);

  const trace = new Trace();
  const flush = async () => {
    const text = trace.take();
    if (text === '') return;

    if (path) process.transact((world, machine) => appendToTraceFile({ world, machine }, path, text));
    if (isShown) await process.stderr.write(text);
  };

  let status: number;
  trace.begin(resource.type, action);
  try {
    status = await act(processView(process, trace, flush), parametersView(parameters, trace.observe));
  } catch (error) {
    if (!(error instanceof AgentExit)) throw error;
    status = error.status;
  }

  trace.end(status);
  await flush();
  return status;
}
