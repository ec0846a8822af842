import type { SchedulerResult } from '../../../pacemaker/scheduler';
import { logLines } from '../../../pacemaker/scheduler/log-lines';
import type { Finding } from '../../../pacemaker/scheduler/model/findings';
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import { parseRole, Role } from '../../../pacemaker/scheduler/model/role';
import { isPromotable, primitivesOf } from '../../../pacemaker/scheduler/model/tree';
import type { Plan } from '../../../pacemaker/scheduler/plan';
import { type ConfigMessage, configMessages, hardFailures } from './messages';

const error = (source: string, text: string): ConfigMessage => ({ level: 'error', source, text });

/** Errors that make a configuration invalid although the schema allows them. */
function primitiveErrors(plan: Plan, primitive: Primitive): ConfigMessage[] {
  return [...targetRoleErrors(primitive), ...duplicates(primitive), ...stopErrors(plan, primitive)];
}

/** A target role that isn't one, or that only an instance of a promotable clone can have; it is looked at twice. */
function targetRoleErrors(primitive: Primitive): ConfigMessage[] {
  const value = primitive.meta.get('target-role');
  if (value === undefined || primitive.instance !== null) return [];
  const role = parseRole(value);
  const lower = value.toLowerCase();
  if (role === Role.Unknown && lower !== 'unknown' && lower !== 'default')
    return [
      error('text2role', `Unknown role: ${value}`),
      error('get_target_role', `Ignoring 'target-role' for ${primitive.id} because '${value}' is not valid`),
    ];
  if (role < Role.Unpromoted || role === Role.Started || isPromotable(primitive)) return [];
  const text = `Ignoring 'target-role' for ${primitive.id} because '${value}' only makes sense for promotable clones`;
  return [error('get_target_role', text), error('get_target_role', text)];
}

/** Two operations of one name and interval: told each time that the recurring ones are gone through. */
function duplicates({ operations, instance }: Primitive): ConfigMessage[] {
  return operations.flatMap((operation) => {
    const first = operations.find(
      ({ task, intervalMs }) => task === operation.task && intervalMs === operation.intervalMs,
    );
    if (first === operation || operation.intervalMs === 0) return [];
    const text = `Operation ${operation.xml.attributes.id} is duplicate of ${first?.xml.attributes.id} (do not use same name and interval combination more than once per resource)`;
    return Array.from({ length: instance === null ? 2 : 4 }, () => error('is_op_dup', text));
  });
}

/** What is to be done when a stop fails can't be another stop. */
function stopErrors(plan: Plan, primitive: Primitive): ConfigMessage[] {
  const policy = plan.cluster.operation(primitive, 'stop', 0, null).meta.get('on-fail');
  if (!['stop', 'demote', 'standby'].includes(policy ?? '') || !plan.find(primitive, 'stop')) return [];
  const text = `Resetting 'on-fail' for ${primitive.id} stop action to default value because '${policy}' is not allowed for stop`;
  return [error('unpack_operation_on_fail', text)];
}

/** Findings about the cluster's state that make `crm_verify` warn, although the configuration may be right. */
const ALARMING: readonly Finding['kind'][] = ['fencing-scheduled', 'fencing-impossible', 'active-orphan'];

export function verify(result: SchedulerResult): {
  messages: ConfigMessage[];
  verdict: 'errors' | 'warnings' | 'valid';
} {
  const findings = result.findings();
  const { judgesState, deprecations } = result.cluster.release.tools.verify;
  const problems = [
    ...configMessages(result.cluster),
    ...deprecations(result.cluster.cib).map((text): ConfigMessage => ({ level: 'warning', source: '', text })),
    ...result.cluster.resources.flatMap(primitivesOf).flatMap((each) => primitiveErrors(result.plan, each)),
  ];
  const multipleActive = findings.flatMap((finding) =>
    finding.kind === 'multiple-active'
      ? { ...error('pcmk__primitive_create_actions', logLines(finding)[0]?.text ?? ''), isAboutState: true as const }
      : [],
  );
  const messages = [...problems, ...hardFailures(result.cluster), ...multipleActive];
  if (problems.some(({ level }) => level === 'error')) return { messages, verdict: 'errors' };
  const isDoubtful = problems.length > 0 || (judgesState && findings.some(({ kind }) => ALARMING.includes(kind)));
  return { messages, verdict: isDoubtful ? 'warnings' : 'valid' };
}
