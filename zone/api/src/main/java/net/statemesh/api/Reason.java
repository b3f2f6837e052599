// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

/**
 * The machine-readable reasons in conditions and Events. Programs compare them, and docs/reference/reasons.md must list
 * each one.
 */
public final class Reason {
    // application availability
    public static final String ALL_REPLICAS_READY = "AllReplicasReady";
    public static final String WAITING_FOR_READINESS = "WaitingForReadiness";
    public static final String STOPPED_BY_USER = "StoppedByUser";
    public static final String INVALID = "Invalid";
    public static final String HOST_TAKEN = "HostTaken";
    public static final String SECRET_MISSING = "SecretMissing";
    public static final String VOLUME_NOT_MOUNTED = "VolumeNotMounted";
    public static final String IMAGE_PULL_FAILED = "ImagePullFailed";
    /** The network or the registry has interrupted a pull, and the node will try again. */
    public static final String IMAGE_PULL_INTERRUPTED = "ImagePullInterrupted";

    public static final String CRASH_LOOPING = "CrashLooping";
    public static final String PORT_NOT_LISTENING = "PortNotListening";
    public static final String PROBE_FAILED = "ProbeFailed";
    public static final String UNSCHEDULABLE = "Unschedulable";
    /** Replicas of lower priority are being preempted for this one. */
    public static final String MAKING_ROOM = "MakingRoom";

    public static final String QUOTA_EXCEEDED = "QuotaExceeded";
    /** Billing has paused the project, because its funds do not cover two billing periods. */
    public static final String OUT_OF_FUNDS = "OutOfFunds";

    public static final String PROJECT_SUSPENDED = "ProjectSuspended";
    public static final String PROJECT_RESUMED = "ProjectResumed";
    public static final String NAME_RETIRED = "NameRetired";
    /** Billing has paused the project, because its monthly limit does not cover two more billing periods. */
    public static final String SPEND_LIMIT_REACHED = "SpendLimitReached";
    /** The project's spend limit does not cover additional replicas. The others keep running. */
    public static final String BEYOND_SPEND_LIMIT = "BeyondSpendLimit";
    /** The project's funds or its spend limit last less than a week. */
    public static final String FUNDS_LOW = "FundsLow";
    /** The last warning before billing pauses a project. */
    public static final String PAUSE_PENDING = "PausePending";
    /** The project has enough funds again. */
    public static final String FUNDED = "Funded";
    /** The application's priority exceeds its project's maximum. */
    public static final String PRIORITY_NOT_ALLOWED = "PriorityNotAllowed";

    public static final String OUT_OF_MEMORY = "OutOfMemory";
    public static final String CONTAINER_NOT_STARTED = "ContainerNotStarted";

    // runs and release commands
    public static final String RELEASE_COMMAND_RUNS = "ReleaseCommandRuns";
    public static final String RELEASE_COMMAND_FAILED = "ReleaseCommandFailed";
    public static final String RUN_SUCCEEDED = "RunSucceeded";
    public static final String RUN_FAILED = "RunFailed";
    public static final String RUN_CANCELLED = "RunCancelled";
    public static final String RUN_LOST = "RunLost";

    /** The guest of a virtual machine powered itself off. */
    public static final String GUEST_POWERED_OFF = "GuestPoweredOff";

    /** The image or the user data of a virtual machine is invalid. */
    public static final String BOOT_DATA_REJECTED = "BootDataRejected";

    /** A live migration has begun: the pod that will receive the running virtual machine was created. */
    public static final String MIGRATION_STARTED = "MigrationStarted";

    /** The virtual machine has moved from this pod to another node. */
    public static final String MIGRATED = "Migrated";

    /** A live migration has failed. */
    public static final String MIGRATION_FAILED = "MigrationFailed";

    // why a file system is not ready

    /** The file system's metadata service cannot use the bucket's endpoint, region or keys, or the passphrase. */
    public static final String BUCKET_REJECTED = "BucketRejected";

    // why a replica started or ended
    public static final String REPLICA_CREATED = "ReplicaCreated";
    public static final String REPLICA_NOT_CREATED = "ReplicaNotCreated";
    public static final String SCALED_DOWN = "ScaledDown";
    public static final String NEW_REVISION = "NewRevision";
    public static final String APPLICATION_STOPPED = "ApplicationStopped";
    public static final String APPLICATION_DELETED = "ApplicationDeleted";
    public static final String NODE_GONE = "NodeGone";
    public static final String NODE_SILENT = "NodeSilent";
    public static final String NODE_REPORTS = "NodeReports";
    public static final String NODE_LOST = "NodeLost";
    /** The node proved enough of the capacity that a challenge asked for. */
    public static final String CHALLENGE_PASSED = "ChallengePassed";
    /** The node proved too little, or did not respond to a challenge. */
    public static final String CHALLENGE_FAILED = "ChallengeFailed";
    /** The node was promoted, began or ceased to fail, or lost its proven capacity. */
    public static final String STANDING_CHANGED = "StandingChanged";
    /** The node's heartbeats are arriving. */
    public static final String NODE_HEARD = "NodeHeard";
    /** Other nodes have probed the node at the master's request, and none can reach it. */
    public static final String NODE_DEAD = "NodeDead";
    /** Other nodes reach the node's agent, but the master does not. */
    public static final String NODE_LINK_CUT = "NodeLinkCut";
    /** The node's machine responds, but its agent does not. */
    public static final String NODE_AGENT_AWAY = "NodeAgentAway";

    public static final String NODE_RETURNED = "NodeReturned";
    /** The node has certainly released its exclusive resources, so they can be reassigned. */
    public static final String NODE_FENCED = "NodeFenced";
    /** So many nodes went silent at once that none is declared dead. */
    public static final String VERDICTS_WITHHELD = "VerdictsWithheld";

    public static final String VERDICTS_RESUMED = "VerdictsResumed";
    /** Replicas of dead nodes are replaced a few at a time, and this application's are still queued. */
    public static final String REPLACEMENT_WAITS = "ReplacementWaits";

    /** A volume mount of the pod has failed, so the agent restarts the containers that use it. */
    public static final String VOLUME_MOUNT_FAILED = "VolumeMountFailed";

    public static final String REPLICA_FAILED = "ReplicaFailed";
    public static final String SCHEDULED = "Scheduled";
    /** The replica was evicted for one of higher priority. */
    public static final String PREEMPTED = "Preempted";
    /** Replicas that must be scheduled together (a gang) could not be scheduled within their timeout. */
    public static final String GANG_TIMED_OUT = "GangTimedOut";

    public static final String NODE_DRAINED = "NodeDrained";

    public static final String REBALANCED = "Rebalanced";

    public static final String NODE_SHUTDOWN = "NodeShutdown";

    public static final String KNOWN_ESCAPES = "KnownEscapes";

    public static final String NO_KNOWN_ESCAPES = "NoKnownEscapes";

    /** The pod stays on a draining node until its disruption budget allows eviction. */
    public static final String EVICTION_WAITS = "EvictionWaits";
    /** The pod's DaemonSet no longer matches the node. */
    public static final String NODE_UNSUITABLE = "NodeUnsuitable";

    // autoscaling
    public static final String AUTOSCALED = "Autoscaled";
    public static final String ASLEEP = "Asleep";
    public static final String WOKEN = "Woken";
    public static final String LOAD_UNKNOWN = "LoadUnknown";

    // Ingresses
    public static final String INGRESS_SERVED = "IngressServed";
    public static final String INGRESS_NOT_SERVED = "IngressNotServed";
    public static final String GUARD_INCOMPLETE = "GuardIncomplete";

    // buckets
    /** The project's object server is starting, or does not respond. */
    public static final String OBJECT_SERVER_UNAVAILABLE = "ObjectServerUnavailable";
    /** The volume or the external bucket that held the objects no longer exists. */
    public static final String BUCKET_DATA_MISSING = "BucketDataMissing";
    /** The object server's volume is nearly full, and has not grown. */
    public static final String BUCKET_VOLUME_FULL = "BucketVolumeFull";
    /** A deleted bucket stays, because it has objects. */
    public static final String BUCKET_NOT_EMPTY = "BucketNotEmpty";
    /** The deletion of a bucket or a file system, or the change of a key, waits for the objects that use it. */
    public static final String IN_USE = "InUse";
    /** A bucket's policy denies something to an access key that no longer exists. */
    public static final String POLICY_KEY_MISSING = "PolicyKeyMissing";
    /** The Secret of an access key was deleted, so the key got new credentials. */
    public static final String KEY_ROTATED = "KeyRotated";
    /** A deleted bucket stays, because object lock protects some of its objects. */
    public static final String OBJECTS_LOCKED = "ObjectsLocked";
    /** The external S3 cluster is misconfigured, unreachable, or refused a request. */
    public static final String EXTERNAL_STORE_FAILED = "ExternalStoreFailed";

    // databases
    /** The server of a database is starting, or its agent does not respond. */
    public static final String DATABASE_UNAVAILABLE = "DatabaseUnavailable";
    /** The volume that held a database was deleted. */
    public static final String DATABASE_VOLUME_MISSING = "DatabaseVolumeMissing";

    public static final String DATABASE_VOLUME_FULL = "DatabaseVolumeFull";
    public static final String RESTORING = "Restoring";
    public static final String RESTORE_FAILED = "RestoreFailed";
    public static final String UPGRADE_FAILED = "UpgradeFailed";
    /** The first backup or the first test restore has not finished. */
    public static final String BACKUP_PENDING = "BackupPending";

    public static final String BACKUP_FAILED = "BackupFailed";
    public static final String ARCHIVE_FAILING = "ArchiveFailing";
    public static final String ARCHIVE_GAP = "ArchiveGap";
    public static final String VERIFICATION_FAILED = "VerificationFailed";
    /** The old password of a database is still valid. */
    public static final String ROTATION_PENDING = "RotationPending";

    // releases
    public static final String RELEASED = "Released";
    public static final String ROLLED_BACK = "RolledBack";
    public static final String DEADLINE_EXCEEDED = "DeadlineExceeded";

    // nodes
    public static final String CORDONED = "Cordoned";
    public static final String DRAINING = "Draining";
    public static final String DRAINED = "Drained";
    public static final String MAINTENANCE = "Maintenance";
    public static final String MAINTENANCE_ENDED = "MaintenanceEnded";
    public static final String REFUSED_BY_OPERATOR = "RefusedByOperator";
    public static final String NODE_NOT_TRUSTED = "NodeNotTrusted";
    public static final String CAPACITY_NOT_PROVEN = "CapacityNotProven";
    public static final String UNCORDONED = "Uncordoned";
    public static final String NODE_ELECTED = "NodeElected";
    public static final String NODE_NOT_ELECTED = "NodeNotElected";
    public static final String NODE_JAILED = "NodeJailed";
    public static final String NO_TOWER = "NoTower";
    public static final String NO_ELECTIONS = "NoElections";

    // projects
    public static final String READY = "Ready";
    public static final String DELETING = "Deleting";
    public static final String NAMESPACE_TAKEN = "NamespaceTaken";
    /** Every node of the zone enforces the project's network policies. */
    public static final String POLICIES_ENFORCED = "PoliciesEnforced";
    /** A network policy denied a pod's traffic. */
    public static final String CONNECTION_REFUSED = "ConnectionRefused";
    /** A router rejected a client's traffic, or would have if the limit were not a dry run ({@code countOnly}). */
    public static final String TRAFFIC_REFUSED = "TrafficRefused";
    /** A new release serves its share of requests beside the previous one. */
    public static final String CANARY = "Canary";
    /** Network policies exist, but not every node enforces them. */
    public static final String DATAPATH_ABSENT = "DatapathAbsent";
    /** A node that cannot enforce network policies refused or stopped a pod of a project that it does not serve. */
    public static final String ISOLATION_UNAVAILABLE = "IsolationUnavailable";

    private Reason() {}
}
