import { ContinueButton } from '../path/ContinueButton';
import { usePath } from '../path/use-path';

export interface NextStepProps {
  /** It ends the result of the open lab, task, drill or exam, and so leads elsewhere. */
  readonly isAfterResult?: boolean;
}

export default function StepCard(_: NextStepProps) {
  const { current, hasBegun } = usePath();
  return <ContinueButton item={current} hasBegun={hasBegun} />;
}
