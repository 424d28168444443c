<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="parley" tests="7" errors="1">
	<testsuite name="one-month-truce" tests="7" failures="0" errors="1" id="0" package="scenarios" time="0.020" file="one-month-truce.yaml">
		<properties>
			<property name="seed" value="1"></property>
			<property name="on" value="virtual"></property>
			<property name="record_hash" value="ab00000000000000000000000000000000000000000000000000000000000000"></property>
			<property name="trace_hash" value="000000000000feed"></property>
			<property name="The Paris text" value="OPEN in stage “parties”"></property>
		</properties>
		<testcase name="truce is adopted within 10d" classname="one-month-truce.expect" time="0.000">
			<error message="unknown because the run ended without a quorum; found: truce is open. The run ended without a quorum, so no more moves could be committed. This is a technical failure, not a political decision." type="expect"><![CDATA[unknown because the run ended without a quorum; found: truce is open
The run ended without a quorum, so no more moves could be committed. This is a technical failure, not a political decision.

Also in this run:
A partition kept Kyiv's consent from counting. A partition kept Moscow from voting. It is not known whether the fault changed the outcome.
technical: Kyiv's consent to “The Paris text”, made on 4 March 2025, 15:00, was never recorded: no quorum.
technical, for context: 3 March 2025, 15:00: Fault: partition London, Paris | Kyiv | Moscow, Washington.
technical: 4 March 2025, 15:00: The run continues before the nodes are ready: votes were still in flight after 30 s of Raft time.]]></error>
		</testcase>
		<testcase name="election-safety" classname="one-month-truce.check" time="0.000"></testcase>
		<testcase name="log-matching" classname="one-month-truce.check" time="0.000"></testcase>
		<testcase name="leader-completeness" classname="one-month-truce.check" time="0.000"></testcase>
		<testcase name="state-machine-safety" classname="one-month-truce.check" time="0.000"></testcase>
		<testcase name="exactly-once" classname="one-month-truce.check" time="0.000"></testcase>
		<testcase name="outcome" classname="one-month-truce.check" time="0.000"></testcase>
		<system-out><![CDATA[The run ended without a quorum, so no more moves could be committed. This is a technical failure, not a political decision.
A partition kept Kyiv's consent from counting. A partition kept Moscow from voting. It is not known whether the fault changed the outcome.
technical: Kyiv's consent to “The Paris text”, made on 4 March 2025, 15:00, was never recorded: no quorum.
technical, for context: 3 March 2025, 15:00: Fault: partition London, Paris | Kyiv | Moscow, Washington.
technical: 4 March 2025, 15:00: The run continues before the nodes are ready: votes were still in flight after 30 s of Raft time.]]></system-out>
	</testsuite>
</testsuites>
