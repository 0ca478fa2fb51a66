/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A made-up island of 24 by 15 km. Coordinates are metres to the east and to the south. */
public final class Land {
    /** Each town names a region, which has all points that are nearer to it than to another town. */
    public static final List<Place> TOWNS = List.of(
            new Place("Alder", 4200, 5200),
            new Place("Birch", 9500, 3000),
            new Place("Cedar", 15500, 3300),
            new Place("Dunmore", 20300, 6200),
            new Place("Elm", 17800, 11000),
            new Place("Fern", 11800, 12300),
            new Place("Glen", 5600, 10400),
            new Place("Heath", 12000, 7500));

    static final List<Place> VILLAGES = List.of(
            new Place("Westcove", 2300, 7900),
            new Place("Millbrook", 6500, 3000),
            new Place("Northpoint", 12600, 1800),
            new Place("Saltby", 18600, 3700),
            new Place("Eastwick", 21200, 9000),
            new Place("Southgate", 14900, 12900),
            new Place("Reedham", 8300, 12600),
            new Place("Oakley", 7900, 6900),
            new Place("Stonebridge", 16300, 7000),
            new Place("Longfield", 14400, 9700),
            new Place("Foxhill", 9300, 9700),
            new Place("Highmoor", 12600, 4700));

    private static final int POINTS_PER_ROAD = 24;

    private final List<Place> places = new ArrayList<>(TOWNS);
    private final List<List<Point>> roads = new ArrayList<>();
    private final List<Trip> trips = new ArrayList<>();

    /** A town or a village. */
    public record Place(String name, int x, int y) {}

    record Point(double x, double y) {}

    /** The way between two places, with the distance of each point from its start. */
    record Trip(List<Point> points, double[] distances) {
        static Trip of(List<Point> points) {
            double[] distances = new double[points.size()];
            for (int i = 1; i < distances.length; i++) {
                Point from = points.get(i - 1);
                Point to = points.get(i);
                distances[i] = distances[i - 1] + StrictMath.hypot(to.x - from.x, to.y - from.y);
            }
            return new Trip(points, distances);
        }

        long length() {
            return (long) distances[distances.length - 1];
        }

        /** The point at this distance from the start, and so far to the right of the road's middle. */
        Point at(long distance, int lane) {
            int found = Arrays.binarySearch(distances, (double) distance);
            int i = Math.min(found >= 0 ? found : -found - 2, distances.length - 2);
            Point from = points.get(i);
            Point to = points.get(i + 1);
            double length = distances[i + 1] - distances[i];
            double east = (to.x - from.x) / length;
            double south = (to.y - from.y) / length;
            double along = distance - distances[i];
            return new Point(from.x + east * along - south * lane, from.y + south * along + east * lane);
        }
    }

    Land() {
        places.addAll(VILLAGES);
        for (int from = 0; from < places.size(); from++) {
            for (int to = from + 1; to < places.size(); to++) {
                if (areNeighbours(from, to)) {
                    roads.add(road(from, to));
                }
                trips.add(trip(from, to));
            }
        }
    }

    List<List<Point>> roads() {
        return roads;
    }

    List<Trip> trips() {
        return trips;
    }

    static String region(int x, int y) {
        Place nearest = TOWNS.get(0);
        for (Place town : TOWNS) {
            if (squaredDistance(town, x, y) < squaredDistance(nearest, x, y)) {
                nearest = town;
            }
        }
        return nearest.name;
    }

    /** This is the rule of a Gabriel graph, whose edges do not cross. */
    private boolean areNeighbours(int from, int to) {
        long direct = squaredDistance(from, to);
        for (int other = 0; other < places.size(); other++) {
            if (squaredDistance(from, other) + squaredDistance(other, to) < direct) {
                return false;
            }
        }
        return from != to;
    }

    /** In a Gabriel graph, each place has a neighbour that is nearer to the goal. */
    private Trip trip(int from, int to) {
        List<Point> points = new ArrayList<>(List.of(new Point(places.get(from).x, places.get(from).y)));
        int here = from;
        while (here != to) {
            int next = here;
            for (int other = 0; other < places.size(); other++) {
                if (areNeighbours(here, other) && squaredDistance(other, to) < squaredDistance(next, to)) {
                    next = other;
                }
            }
            points.addAll(road(here, next).subList(1, POINTS_PER_ROAD + 1));
            here = next;
        }
        return Trip.of(points);
    }

    private List<Point> road(int from, int to) {
        Place a = places.get(Math.min(from, to));
        Place b = places.get(Math.max(from, to));
        double bow = ((from + to) % 5 - 2) * 0.035;
        double wave = (from * to % 3 - 1) * 0.03 + 0.015;
        List<Point> points = new ArrayList<>();
        for (int i = 0; i <= POINTS_PER_ROAD; i++) {
            double part = (double) (from < to ? i : POINTS_PER_ROAD - i) / POINTS_PER_ROAD;
            double bend = bow * StrictMath.sin(part * Math.PI) + wave * StrictMath.sin(part * 2 * Math.PI);
            points.add(new Point(
                    a.x + (b.x - a.x) * part - (b.y - a.y) * bend, a.y + (b.y - a.y) * part + (b.x - a.x) * bend));
        }
        return points;
    }

    private long squaredDistance(int from, int to) {
        return squaredDistance(places.get(from), places.get(to).x, places.get(to).y);
    }

    private static long squaredDistance(Place place, int x, int y) {
        long east = (long) place.x - x;
        long south = (long) place.y - y;
        return east * east + south * south;
    }
}
