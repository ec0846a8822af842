import { useState } from 'react';
import { ANNOUNCEMENT } from '../../../classroom/gradebook/entries';
import { randomId } from '../../../classroom/live/joining';
import type { Announcement } from '../../../classroom/live/protocol';
import { activitiesOf, type Syllabus } from '../../../course/syllabus/model';
import { useMessages, useTranslate } from '../../messages';
import { kindOfActivity } from '../../shared/activity-kind';
import { activityMessages } from '../../shared/activity-messages';
import { Dialog } from '../../shared/ui/Dialog';
import { storedEntry, storeEntries } from '../gradebook/entry-store';
import { useRecords } from '../gradebook/records';
import { monitorMessages } from './messages';

const announce = (announcement: Announcement | null) =>
  storeEntries([[ANNOUNCEMENT, announcement ? JSON.stringify(announcement) : '']]);

/** Invites everybody to an activity of the course. Each student decides when to follow. */
export function Announce({ course }: { course: Syllabus }) {
  const words = useMessages(monitorMessages).announce;
  const translate = useTranslate();
  const [isOpen, setOpen] = useState(false);
  const current: Announcement | null = JSON.parse(useRecords(() => storedEntry(ANNOUNCEMENT)?.value) || 'null');
  const activities = activitiesOf(course);
  const announced = activities.findIndex(({ kind, id }) => kind === current?.kind && id === current.activity);
  const title = activities[announced]?.title;
  if (activities.length === 0) return null;
  return (
    <>
      {title && (
        <span>
          {words.invited(translate(title))}{' '}
          <button type="button" className="quiet-button" onClick={() => announce(null)}>
            {words.withdraw}
          </button>
        </span>
      )}
      <button type="button" className="button" onClick={() => setOpen(true)}>
        {words.open}
      </button>
      {isOpen && (
        <AnnounceDialog
          course={course}
          first={Math.min(announced + 1, activities.length - 1)}
          close={() => setOpen(false)}
        />
      )}
    </>
  );
}

/** `first` is the index of the activity that is chosen at first. */
function AnnounceDialog({ course, first, close }: { course: Syllabus; first: number; close: () => void }) {
  const words = useMessages(monitorMessages).announce;
  const names = useMessages(activityMessages);
  const translate = useTranslate();
  const [chosen, choose] = useState(first);
  const activities = activitiesOf(course);
  const activity = activities[chosen];
  // Each student is at a step of their own, and only that one would start over.
  const canStartOver = activity?.kind !== 'chapter' && !activity?.exercises;
  const send = (isFresh: boolean) => {
    if (activity) announce({ id: randomId(), kind: activity.kind, activity: activity.id, isFresh });
    close();
  };
  return (
    <Dialog title={words.title} close={close}>
      <select
        aria-label={words.activity}
        value={chosen}
        data-autofocus
        onChange={({ target }) => choose(Number(target.value))}
      >
        {[...course.days.entries()].map(([day, { activities: ofDay }]) => (
          <optgroup key={day} label={names.day(day + 1)}>
            {ofDay.map((each) => (
              <option key={activities.indexOf(each)} value={activities.indexOf(each)}>
                {names.kinds[kindOfActivity(each)]}: {translate(each.title)}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
      <p>{words.about}</p>
      <div className="dialog-buttons">
        <button type="button" className="button" disabled={!canStartOver} onClick={() => send(true)}>
          {words.fresh}
        </button>
        <button type="button" className="button primary" onClick={() => send(false)}>
          {words.send}
        </button>
      </div>
    </Dialog>
  );
}
