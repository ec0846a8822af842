import { type Context, Hono, type MiddlewareHandler } from 'hono';
import * as z from 'zod/mini';
import { HANDOUT } from '../gradebook/entries';
import { problemMessages } from '../live/messages';
import {
  ClassError,
  type ClassView,
  HTTP_STATUS,
  joinSchema,
  LIMITS,
  type Member,
  type ServerRefusal,
  type StatusAnswer,
  statusSchema,
} from '../live/protocol';
import { isSameCode } from './codes';
import { Allowances, credentialOf, sameOrigin } from './guards';
import { Presence } from './presence';
import type { ClassStore } from './store';

interface Parts {
  readonly store: ClassStore;
  readonly presence: Presence;
  readonly allowances: Allowances;
}

/** The server only files a result. The instructor's page replays it. */
const resultHeader = z.object({
  quorate: z.literal('result'),
  name: z.string(),
  sender: z.string(),
  lab: z.string().check(z.maxLength(LIMITS.textLength)),
});

/** The routes below /api. `links` gives the students' link for each address of this computer. */
export function classRoutes(store: ClassStore, links: () => readonly string[]) {
  const parts = { store, presence: new Presence(), allowances: new Allowances() };
  return new Hono()
    .basePath('/api')
    .use((context, next) => {
      context.header('cache-control', 'no-store');
      context.header('x-content-type-options', 'nosniff');
      return next();
    }, sameOrigin)
    .post('/join', requireCode(store.invitation, parts), async (context) => {
      const { name } = parse(joinSchema, await parts.allowances.body(context, LIMITS.statusBytes));
      return context.json(store.join(name));
    })
    .route('/student', studentRoutes(parts))
    .route('/class', instructorRoutes(parts, links))
    .notFound((context) => refuse(context, 'missing'))
    .onError((error, context) => {
      if (error instanceof ClassError) return refuse(context, error.problem);
      process.stderr.write(`${error.stack}\n`);
      return context.json({ message: 'Internal error' }, 500);
    });
}

/** No route names a student: the credential alone decides whose data it reaches. */
function studentRoutes({ store, presence, allowances }: Parts) {
  return new Hono<{ Variables: { member: Member } }>()
    .use((context, next) => {
      const member = store.memberWith(credentialOf(context));
      if (!member) throw new ClassError('credential');
      allowances.admit(context);
      context.set('member', member);
      return next();
    })
    .get('/', (context) => context.json(context.var.member))
    .get('/course', (context) => context.json(store.entry(HANDOUT)))
    .put('/status', async (context) => {
      const { id } = context.var.member;
      const answeredHand = presence.report(id, parse(statusSchema, await allowances.body(context, LIMITS.statusBytes)));
      const answer: StatusAnswer = {
        course: store.entryVersion(HANDOUT),
        work: store.fileVersion(id, 'work'),
        answeredHand,
      };
      return context.json(answer);
    })
    .post('/results', async (context) => {
      const { member } = context.var;
      const body = await allowances.body(context, LIMITS.runBytes);
      const { name, sender, lab } = parse(resultHeader, body);
      if (name !== member.name || sender !== member.id) throw new ClassError('other-student');
      const rank = context.req.query('rank') === undefined ? null : numberIn(context, 'rank');
      store.addResult(member.id, lab, body.toString().trim(), rank);
      return context.json(null);
    })
    .put('/cluster', async (context) => {
      const body = await allowances.body(context, LIMITS.runBytes);
      // It becomes part of an address that the instructor opens.
      if (!/^QR1\.[\w-]+\.Q$/.test(body.toString())) throw new ClassError('invalid');
      store.saveFile(context.var.member.id, 'cluster', body);
      return context.json(null);
    })
    .get('/work', (context) =>
      context.body(store.file(context.var.member.id, 'work'), 200, { 'content-type': 'application/octet-stream' }),
    )
    .put('/work', async (context) => {
      const { id } = context.var.member;
      const body = await allowances.body(context, LIMITS.fileBytes);
      if (numberIn(context, 'base') < store.fileVersion(id, 'work')) throw new ClassError('conflict');
      return context.json(store.saveFile(id, 'work', body));
    });
}

function instructorRoutes(parts: Parts, links: () => readonly string[]) {
  const { store, presence, allowances } = parts;
  const view = (): ClassView => ({
    links: links(),
    students: store.members().map((member) => ({ ...member, ...presence.of(member.id) })),
    isStorageFailing: store.isFailing,
    ...store.latest(),
  });
  return new Hono()
    .use(requireCode(store.secret, parts))
    .get('/', (context) => context.json(view()))
    .get('/results', (context) => context.json(store.resultsAfter(numberIn(context, 'after'))))
    .get('/entries', (context) => context.json(store.entriesAfter(numberIn(context, 'after'))))
    .put('/entries', async (context) => {
      const key = context.req.query('key');
      if (!key) throw new ClassError('invalid');
      store.saveEntry(key, (await allowances.body(context, LIMITS.fileBytes)).toString());
      return context.json(null);
    })
    .get('/students/:id/cluster', (context) =>
      context.json(new TextDecoder().decode(store.file(context.req.param('id'), 'cluster'))),
    )
    .delete('/students/:id/hand', (context) => {
      presence.lowerHand(context.req.param('id'));
      return context.json(null);
    })
    .delete('/students/:id', (context) => {
      store.remove(context.req.param('id'));
      return context.json(null);
    });
}

function requireCode(code: string, { allowances }: Parts): MiddlewareHandler {
  return (context, next) => {
    if (!isSameCode(credentialOf(context), code)) throw new ClassError('credential');
    allowances.admit(context);
    return next();
  };
}

function refuse(context: Context, problem: ServerRefusal): Response {
  if (problem === 'rate') context.header('retry-after', '60');
  return context.json({ problem, message: problemMessages.en[problem] }, HTTP_STATUS[problem]);
}

function parse<Value>(schema: z.ZodMiniType<Value>, body: Buffer): Value {
  try {
    return z.parse(schema, JSON.parse(body.toString()));
  } catch (error) {
    throw error instanceof SyntaxError || error instanceof z.core.$ZodError ? new ClassError('invalid') : error;
  }
}

function numberIn({ req }: Context, name: string): number {
  const value = Number(req.query(name));
  if (!Number.isFinite(value)) throw new ClassError('invalid');
  return value;
}
