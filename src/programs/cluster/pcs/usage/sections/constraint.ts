import { deleteOrRemove } from '../common-entries';
import type { UsageScreen } from '../types';

export const constraint: UsageScreen = {
  title: 'Usage: pcs constraint [constraints]...',
  about: 'Manage constraints between resources and nodes.',
  gap: true,
  entries: [
    [['[config] [--all] [--full]'], "List constraints that aren't expired. --all lists all, --full adds their ids."],
    [
      ['location <resource> prefers <node>[=<score>] [<node>[=<score>]]...'],
      'Let a resource prefer nodes (score INFINITY unless given). Resource: an id, resource%id, or regexp%pattern.',
    ],
    [
      ['location <resource> avoids <node>[=<score>] [<node>[=<score>]]...'],
      'Keep a resource off nodes (score INFINITY unless given). Resource: an id, resource%id, or regexp%pattern.',
    ],
    [
      [
        'location <resource> rule [id=<rule id>] [resource-discovery=<option>]',
        '         [role=Promoted|Unpromoted] [constraint-id=<id>]',
        '         [score=<score> | score-attribute=<attribute>] <expression>',
      ],
      "Place a resource by a rule: 'defined NAME', 'not_defined NAME', 'NAME lt|gt|lte|gte|eq|ne [TYPE] VALUE', 'date gt|lt DATE', 'date in_range DATE to DATE', 'date-spec OPTIONS', joined by and, or and parentheses.",
    ],
    [
      ['location [config [resources [<resource>...]] | [nodes [<node>...]]]', '        [--all] [--full]'],
      'List location constraints by resource or by node.',
    ],
    [
      ['location add <id> <resource> <node> <score> [resource-discovery=<option>]'],
      'Add a location constraint with an id of your choice.',
    ],
    ...deleteOrRemove(['location delete <id>'], 'Remove a location constraint.'),
    [['order [config] [--full]'], 'List ordering constraints.'],
    [
      ['order [action] <resource id> then [action] <resource id> [options]'],
      'Do the first action (start, stop, promote, demote) before the second. Options: kind=Optional|Mandatory|Serialize, symmetrical, require-all, id.',
    ],
    [
      [
        'order set <resource1> [resourceN]... [options] [set',
        '          <resourceX> ... [options]]',
        '          [setoptions [constraint_options]]',
      ],
      'Order sets of resources. Set options: sequential, require-all, action; constraint options: id, kind, symmetrical.',
    ],
    ...deleteOrRemove(['order delete <resource1> [resourceN]...'], 'Remove a resource from ordering constraints.'),
    [['colocation [config] [--full]'], 'List colocation constraints.'],
    [
      [
        'colocation add [<role>] <source resource id> with [<role>]',
        '               <target resource id> [score] [options] [id=constraint-id]',
      ],
      "Run the source where the target runs, or (negative score) where it doesn't.",
    ],
    [
      [
        'colocation set <resource1> [resourceN]... [options]',
        '           [set <resourceX> ... [options]]',
        '           [setoptions [constraint_options]]',
      ],
      'Colocate sets of resources. Set options: sequential, role; constraint options: id, score, score-attribute, score-attribute-mangle.',
    ],
    ...deleteOrRemove(
      ['colocation delete <source resource id> <target resource id>'],
      'Remove colocations of two resources.',
    ),
    [['ticket [config] [--full]'], 'List ticket constraints.'],
    [
      ['ticket add <ticket> [<role>] <resource id> [<options>]', '           [id=<constraint-id>]'],
      'Run a resource only while the site holds a ticket. Option: loss-policy=fence|stop|freeze|demote.',
    ],
    [
      [
        'ticket set <resource1> [<resourceN>]... [<options>]',
        '           [set <resourceX> ... [<options>]]',
        '           setoptions <constraint_options>',
      ],
      'Tie sets of resources to a ticket.',
    ],
    ...deleteOrRemove(['ticket delete <ticket> <resource id>'], 'Remove ticket constraints of a resource.'),
    ...deleteOrRemove(['delete <constraint id>...'], 'Remove constraints or rules by id.'),
    [['ref <resource>...'], 'List constraints that name a resource.'],
    [
      [
        'rule add <constraint id> [id=<rule id>] [role=Promoted|Unpromoted]',
        '         [score=<score>|score-attribute=<attribute>] <expression>',
      ],
      "Give a location constraint one more rule; expressions as in 'location ... rule'.",
    ],
    ...deleteOrRemove(['rule delete <rule id>'], 'Remove a rule; the last one takes its constraint along.'),
  ],
};
