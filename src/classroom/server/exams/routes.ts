import { Hono } from 'hono';
import { firstReleaseOf } from '../../../engine/sittings/run';
import { ClassError, LIMITS, type Member } from '../../live/protocol';
import { changeSchema } from '../../sittings/changes';
import { inputSchema, openingSchema, type SatPaper } from '../../sittings/protocol';
import { noteBrowser } from '../browsers';
import type { Allowances } from '../guards';
import { numberIn, parse } from '../requests';
import type { ClassStore } from '../store';
import { archiveOf } from './archive';
import type { Exams } from './exams';
import { paperForInstructor } from './papers/draw-paper';

interface Services {
  readonly store: ClassStore;
  readonly exams: Exams;
  readonly allowances: Allowances;
}

/** The caller has checked the student's credential. */
export function studentExamRoutes({ store, exams, allowances }: Services) {
  function ownSitting(member: Member, id: string) {
    const sitting = store.sittings.get(id);
    if (sitting.student !== member.id) throw new ClassError('missing');
    return sitting;
  }

  return new Hono<{ Variables: { member: Member } }>()
    .get('/exams', async (context) => context.json(await exams.ofStudent(context.var.member.id)))
    .post('/sittings', async (context) => {
      const opening = parse(openingSchema, await allowances.body(context, LIMITS.statusBytes));
      noteBrowser(store, context.var.member.id, opening.browser);
      return context.json(await exams.open(context.var.member, opening));
    })
    .get('/sittings/:id', async (context) =>
      context.json(await exams.review(ownSitting(context.var.member, context.req.param('id')))),
    )
    .post('/sittings/:id/input', async (context) => {
      const { id } = ownSitting(context.var.member, context.req.param('id'));
      const input = parse(inputSchema, await allowances.body(context, LIMITS.fileBytes));
      return context.json(await store.sittings.append(id, input));
    });
}

/** The caller has checked the instructor's credential. */
export function instructorExamRoutes({ store, exams, allowances }: Services) {
  return new Hono()
    .get('/exams', async (context) => context.json(await exams.overview()))
    .get('/exams/archive', async (context) => context.json(await archiveOf(store, await exams.ids())))
    .post('/exams/changes', async (context) => {
      await exams.change(parse(changeSchema, await allowances.body(context, LIMITS.statusBytes)));
      return context.json(null);
    })
    .get('/sittings/:id/paper', async (context) => {
      const sitting = store.sittings.get(context.req.param('id'));
      const { seed, isReopened = false } = sitting;
      const work = store.sittings.work(sitting);
      const paper = await paperForInstructor({ ...work, begunIn: firstReleaseOf(work) });
      return context.json({ paper, seed, sitting: work.sitting, isReopened } satisfies SatPaper);
    })
    .get('/sittings/:id/input', (context) => {
      const version = { branch: context.req.query('branch') ?? '', length: numberIn(context, 'length') };
      return context.json(store.sittings.entries(store.sittings.get(context.req.param('id')), version));
    });
}
