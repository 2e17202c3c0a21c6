import { useServiceInfo } from '../../session/service-info.js';
import { useServiceRole } from '../../session/service-role.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';

const FirstSteps = lazy(async () => (await import('./first-steps.js')).FirstSteps);

/** Loads the first steps only for the owner of a service without a name. */
export function FirstStepsOffer() {
  const isOwner = useServiceRole() === 'owner';
  const { name } = useServiceInfo();
  return (
    isOwner &&
    name === undefined && (
      <LazyBoundary>
        <FirstSteps />
      </LazyBoundary>
    )
  );
}
