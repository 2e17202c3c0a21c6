import { useEffect, useState } from 'react';

/** Milliseconds in which a press is still meant for the button that stood there before. */
export const settling = 1_000;

/** False for a moment after the value has changed. Without `initial`, also at first. */
export function useSettled<T>(value: T, initial?: T): boolean {
  const [state, setState] = useState({ value, isSettled: value === initial });
  if (state.value !== value) setState({ value, isSettled: false });
  useEffect(() => {
    const timer = setTimeout(() => setState({ value, isSettled: true }), settling);
    return () => clearTimeout(timer);
  }, [value]);
  return state.value === value && state.isSettled;
}
