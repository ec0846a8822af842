import { stepsOf } from '../../../simulation/scripts/steps';
import { useMessages } from '../../messages';
import { stepText } from './key-frames';
import { courseMessages } from './messages';

/** An explainer's script, with the setting `knob` filled in. */
export default function StepList({ script, knob }: { script: string; knob: string }) {
  const t = useMessages(courseMessages);
  return <pre>{stepsOf(script, knob).map((step) => `${stepText(step, t)}\n`)}</pre>;
}
