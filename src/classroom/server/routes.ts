import { type Context, Hono } from 'hono';
import { ANNOUNCEMENT, assignmentKey, gradesKey, invitedKey, memberIdIn } from '../gradebook/entries';
import { applicationSchema, decisionSchema, renewalSchema } from '../live/joining';
import { problemMessages } from '../live/messages';
import {
  ClassError,
  type ClassView,
  ENTRIES_PER_PAGE,
  type Grades,
  HTTP_STATUS,
  LIMITS,
  type Member,
  type ServerRefusal,
  type StatusAnswer,
  statusSchema,
} from '../live/protocol';
import { partSchema, type RecordIndex, runContentSchema } from '../record/parts';
import { isArchiveKey } from '../sittings/archive-keys';
import { EXAM_LIMITS } from '../sittings/protocol';
import { Admissions } from './admissions';
import { noteBrowser } from './browsers';
import { isSameCode } from './codes';
import { confirmedEndOf, type EndFiles } from './confirmed-end';
import { restoreArchived } from './exams/archive';
import type { BuiltInLabs } from './exams/course-exams';
import { Exams } from './exams/exams';
import { noteInvitedBrowser } from './exams/later-invitation';
import { noteOtherName } from './exams/other-names';
import { instructorExamRoutes, studentExamRoutes } from './exams/routes';
import { clusterOf, runningSitting } from './exams/running-cluster';
import { fileResult } from './file-result';
import { Allowances, credentialOf, sameOrigin } from './guards';
import { Invitations } from './invitations';
import { openRunOf } from './open-run';
import { Presence } from './presence';
import { numberIn, parse } from './requests';
import type { ClassStore } from './store';

interface Services {
  readonly store: ClassStore;
  readonly admissions: Admissions;
  readonly exams: Exams;
  readonly invitations: Invitations;
  readonly labs?: BuiltInLabs;
  readonly presence: Presence;
  readonly allowances: Allowances;
  readonly endFiles: EndFiles;
}

/** The routes below /api. `links` gives the students' link for each address of this computer. */
export function classRoutes(
  store: ClassStore,
  links: () => readonly string[],
  labs?: BuiltInLabs,
  exams = new Exams(store, labs),
  endFiles: EndFiles = () => undefined,
) {
  const services = {
    store,
    labs,
    exams,
    endFiles,
    invitations: new Invitations(store),
    admissions: new Admissions(store),
    presence: new Presence(),
    allowances: new Allowances(),
  };
  return new Hono()
    .basePath('/api')
    .use((context, next) => {
      context.header('cache-control', 'no-store');
      context.header('x-content-type-options', 'nosniff');
      return next();
    }, sameOrigin)
    .post('/join', async (context) => {
      const { admissions, allowances } = services;
      requireCode(context, store.invitation);
      const application = parse(applicationSchema, await allowances.body(context, LIMITS.statusBytes), 'bad-name');
      // A whole class may be waiting for approval, which the invitation's allowance wouldn't cover.
      allowances.admit(admissions.isWaiting(application) ? `ticket ${application.ticket}` : store.invitation);
      return context.json(admissions.apply(application));
    })
    .get('/reserved-exams', async (context) => context.json(await services.exams.reserved()))
    .route('/student', studentRoutes(services))
    .route('/class', instructorRoutes(services, links))
    .notFound((context) => refuse(context, 'missing'))
    .onError((error, context) => {
      if (error instanceof ClassError) return refuse(context, error.problem);
      process.stderr.write(`${error.stack}\n`);
      return context.json({ message: 'Internal error' }, 500);
    });
}

/** No route names a student: the credential alone decides whose data it reaches. */
function studentRoutes({ store, exams, invitations, presence, allowances }: Services) {
  return new Hono<{ Variables: { member: Member } }>()
    .get('/name', (context) => {
      const code = credentialOf(context);
      const name = invitations.nameOn(code) ?? store.memberWith(code)?.name;
      if (name === undefined) throw new ClassError('credential');

      allowances.admit(code);
      return context.json(name);
    })
    .use((context, next) => {
      const code = credentialOf(context);
      // A page whose member this class file lacks must not go on as a new member, whose id it doesn't know.
      const isSigningIn = context.req.path === '/api/student';
      const member = store.memberWith(code) ?? (isSigningIn ? invitations.accept(code) : undefined);
      if (!member) throw new ClassError('credential');
      if (context.req.path.endsWith('/input'))
        allowances.admit(`input ${member.code}`, EXAM_LIMITS.inputRequestsPerMinute);
      else allowances.admit(member.code);
      context.set('member', member);
      return next();
    })
    .get('/', (context) => context.json(context.var.member))
    .route('/', studentExamRoutes({ store, exams, allowances }))
    .get('/course', async (context) => context.json(await exams.handout(context.var.member.id)))
    .put('/status', async (context) => {
      const { id } = context.var.member;
      const { browser, ...status } = parse(statusSchema, await allowances.body(context, LIMITS.statusBytes));
      noteBrowser(store, id, browser);
      noteOtherName(store.sittings, context.var.member, browser);
      noteInvitedBrowser(store.sittings, id, browser);

      const answeredHand = presence.report(id, status);
      const grades: Grades = JSON.parse(store.entry(gradesKey(id)) || '{}');
      const answer: StatusAnswer = {
        atStart: { startId: store.startId, sequences: store.parts.sequencesAtStart(id) },
        course: exams.handoutVersion,
        exams: await exams.ofStudent(id),
        record: store.parts.head(id).versions,
        answeredHand,
        grades,
        completed: Object.entries(grades).flatMap(([lab, { passed }]) => (passed ? lab : [])),
        announcement: JSON.parse(store.entry(ANNOUNCEMENT) || 'null') ?? undefined,
      };
      return context.json(answer);
    })
    .post('/results', async (context) => {
      const { member } = context.var;
      const body = await allowances.body(context, LIMITS.runBytes);
      const rank = context.req.query('rank') === undefined ? null : numberIn(context, 'rank');
      await fileResult(store, exams, member, body.toString().trim(), rank);
      return context.json(null);
    })
    .get('/record', (context) => {
      const { id } = context.var.member;
      const index: RecordIndex = { parts: store.parts.list(id), results: store.bestResults(id) };
      return context.json(index);
    })
    .get('/parts', (context) => {
      const content = store.parts.content(context.var.member.id, numberIn(context, 'version'));
      return context.body(content, 200, { 'content-type': 'application/octet-stream' });
    })
    .put('/parts', async (context) => {
      const part = parse(partSchema, context.req.query('part') ?? '');
      const isRun = part.kind === 'run';
      const body = await allowances.body(context, isRun ? LIMITS.runBytes : LIMITS.fileBytes);
      store.parts.save(context.var.member.id, part, body, isRun ? parse(runContentSchema, body).summary : undefined);
      return context.json(null);
    });
}

function instructorRoutes(
  { store, labs, exams, admissions, invitations, presence, allowances, endFiles }: Services,
  links: () => readonly string[],
) {
  const view = (): ClassView => ({
    startId: store.startId,
    links: links(),
    requests: admissions.requests(),
    students: store.members().map((member) => {
      const { open } = store.parts.head(member.id);
      const hasCluster = (open ?? runningSitting(store.sittings, member.id)) !== undefined;
      return { ...member, ...presence.of(member.id), hasCluster, recorded: open?.summary };
    }),
    isStorageFailing: store.isFailing,
    ...store.latest(),
  });
  return new Hono()
    .use((context, next) => {
      requireCode(context, store.secret);
      // A gradebook that is catching up must not lock the instructor out of an exam.
      allowances.admit(context.req.path.startsWith('/api/class/exams') ? `exams ${store.secret}` : store.secret);
      return next();
    })
    .get('/', (context) => context.json(view()))
    .route('/', instructorExamRoutes({ store, exams, allowances }))
    .get('/results', (context) => context.json(store.resultsAfter(numberIn(context, 'after'))))
    .get('/entries', (context) => context.json(store.entriesAfter(numberIn(context, 'after'), ENTRIES_PER_PAGE)))
    .put('/entries', async (context) => {
      const key = context.req.query('key');
      if (!key) throw new ClassError('invalid');

      const value = (await allowances.body(context, LIMITS.fileBytes)).toString();
      const member = memberIdIn(key);
      if (isArchiveKey(key)) await restoreArchived(store, value);
      else if (member && value) store.restoreMember(member, value);
      else store.saveEntry(key, value);

      if (key.startsWith(assignmentKey(''))) invitations.followAssignment(key, value);
      if (key.startsWith(invitedKey(''))) invitations.followMove(key);
      return context.json(null);
    })
    .get('/invitations', (context) => context.json(invitations.list()))
    .post('/links', async (context) => {
      store.renewLinks(parse(renewalSchema, await allowances.body(context, LIMITS.statusBytes)));
      return context.json({ secret: store.secret });
    })
    .put('/requests/:id', async (context) => {
      admissions.decide(
        context.req.param('id'),
        parse(decisionSchema, await allowances.body(context, LIMITS.statusBytes)),
      );
      return context.json(null);
    })
    .get('/students/:id/cluster', async (context) => {
      const id = context.req.param('id');
      const sitting = runningSitting(store.sittings, id);
      if (sitting) return context.json(await clusterOf(store.sittings, sitting, labs));

      return context.json(openRunOf(store.parts, id));
    })
    .get('/students/:id/confirmed', (context) => {
      const file = confirmedEndOf(openRunOf(store.parts, context.req.param('id')), endFiles);
      return context.body(new Uint8Array(file ?? []));
    })
    .delete('/students/:id/hand', (context) => {
      presence.lowerHand(context.req.param('id'));
      return context.json(null);
    })
    .delete('/students/:id', (context) => {
      const id = context.req.param('id');
      invitations.revoke(id);
      store.remove(id);
      return context.json(null);
    });
}

function requireCode(context: Context, code: string): void {
  if (!isSameCode(credentialOf(context), code)) throw new ClassError('credential');
}

function refuse(context: Context, problem: ServerRefusal): Response {
  if (problem === 'rate') context.header('retry-after', '60');
  return context.json({ problem, message: problemMessages.en[problem] }, HTTP_STATUS[problem]);
}
