import { observing } from '../../kernel/observer';
import type { AgentBehaviour, AgentCall } from '../../pacemaker/executor/agent';
import { script } from '../ocf/script';
import { appendToTraceFile, createTraceFile, wantsTraceFile } from './file';
import { Trace } from './lines';
import { machineView, parametersView } from './views';

const isTraced = ({ showsTrace, parameters }: AgentCall) => showsTrace || wantsTraceFile(parameters);

/** Runs a step of an action on views. The trace is written after each, so an action that times out leaves one too. */
function traced<Result>(call: AgentCall, step: (viewed: AgentCall, trace: Trace) => Result): Result {
  const { world, machine, parameters, scratch, log } = call;
  const trace = new Trace(scratch.trace);
  if (scratch.trace === undefined) {
    trace.begin(call.resource.type, call.action);
    if (wantsTraceFile(parameters)) scratch.tracePath = createTraceFile(call);
  }

  const flush = () => {
    const text = trace.take();
    if (text === '') return;

    if (call.showsTrace) log?.(text);
    if (scratch.tracePath) appendToTraceFile(call, scratch.tracePath, text);
  };

  const viewed: AgentCall = {
    ...call,
    machine: machineView(machine, trace.observe),
    parameters: parametersView(parameters, trace.observe),
  };
  if (log)
    viewed.log = (line) => {
      flush();
      log(line);
    };

  const result = observing(world, trace.observe, () => step(viewed, trace));
  flush();
  scratch.trace = trace.text;
  return result;
}

/** Adds `trace_ra` and `--full` to an agent. One that runs as a process traces itself. */
export function withTraces(behaviour: AgentBehaviour): AgentBehaviour {
  if (behaviour.finish === script.finish) return behaviour;

  return {
    ...behaviour,
    begin: (call) => (isTraced(call) ? traced(call, (viewed) => behaviour.begin(viewed)) : behaviour.begin(call)),
    finish(call) {
      if (!isTraced(call)) return behaviour.finish(call);

      return traced(call, (viewed, trace) => {
        const result = behaviour.finish(viewed);
        if ('again' in result) return result;

        if (result.reason) trace.observe('exit reason', result.reason);
        trace.end(result.rc);
        return result;
      });
    },
  };
}
