import { useServiceInfo } from '../../session/service-info.js';
import { useServiceRole } from '../../session/service-role.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';

const FirstSteps = lazy(async () => (await import('./first-steps.js')).FirstSteps);

/** Whether the user owns a service without a name. */
export function useNeedsSetup(): boolean {
  const isOwner = useServiceRole() === 'owner';
  const { name } = useServiceInfo();
  return isOwner && name === undefined;
}

/** Loads the first steps only for those who need them. */
export function FirstStepsOffer() {
  return (
    useNeedsSetup() && (
      <LazyBoundary>
        <FirstSteps />
      </LazyBoundary>
    )
  );
}
