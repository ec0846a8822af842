import { capabilities as course } from '../../../capabilities';

const REMOVED = [
  'pcmk.constraint.location.simple.rule.rule-add-remove',
  'pcmk.resource.bundle.container-rkt',
  'pcmk.resource.bundle.container-rkt.promoted-max',
  'pcmk.stonith.create.in-group',
];

const ADDED = [
  'booth.ticket.cleanup',
  'booth.ticket.cleanup.auto',
  'booth.ticket.standby',
  'corosync.quorum.device.model.net.options_tls_and_kaptb',
  'pcmk.constraint.colocation.simple.options.score',
  'pcmk.constraint.config.output-formats',
  'pcmk.constraint.location.simple.options.score',
  'pcmk.constraint.location.simple.rule.pcmk3-date-options',
  'pcmk.constraint.location.simple.rule.rule-as-one-argument',
  'pcmk.properties.cluster.config.output-formats',
  'pcmk.properties.cluster.defaults',
  'pcmk.properties.cluster.describe',
  'pcmk.properties.cluster.describe.output-formats',
  'pcmk.properties.cluster.set_properties.iso8601duration',
  'pcmk.properties.operation-defaults.config.output-formats',
  'pcmk.properties.operation-defaults.rule.pcmk3-date-options',
  'pcmk.properties.resource-defaults.config.output-formats',
  'pcmk.properties.resource-defaults.rule.pcmk3-date-options',
  'pcmk.resource.ban-move-clear.bundles',
  'pcmk.resource.ban-move-clear.clone',
  'pcmk.resource.create.group.future',
  'pcmk.resource.create.meta.future',
  'pcmk.resource.delete.list',
  'pcmk.stonith.delete.list',
  'pcmk.stonith.levels.add-with-id',
  'pcmk.stonith.levels.config.output-formats',
  'pcmk.tag.output-formats',
  'pcs.yes-to-confirm-commands',
  'status.pcmk.query.resource',
  'status.pcmk.wait',
];

export const capabilities = [...course.filter((name) => !REMOVED.includes(name)), ...ADDED].sort();
