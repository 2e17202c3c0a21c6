import { Gauge, type Registry } from 'prom-client';
import { kindOf } from '../../node/conditions/condition-kinds.js';
import { conditionKey, type Conditions } from '../../node/conditions/conditions.js';

export function addConditionMetrics(
  registry: Registry,
  conditions: Pick<Conditions, 'all' | 'announced'>,
): void {
  new Gauge({
    name: 'holdfast_condition',
    help: 'Always 1, for each health condition that this node knows of. The node label is empty if it concerns the whole cluster',
    labelNames: ['id', 'severity', 'node', 'announced'],
    registers: [registry],
    collect() {
      this.reset();
      const told = new Set(conditions.announced.map(conditionKey));
      for (const condition of conditions.all) {
        const { id, severity, nodeId: node } = condition;
        this.set({ id, severity, node, announced: String(told.has(conditionKey(condition))) }, 1);
      }
    },
  });
  new Gauge({
    name: 'holdfast_conditions_critical',
    help: 'Critical health conditions that have no alert rule of their own, such as damaged data',
    registers: [registry],
    collect() {
      const critical = conditions.all.filter(({ severity }) => severity === 'critical');
      this.set(critical.filter(({ id }) => kindOf(id).alerts.length === 0).length);
    },
  });
}
